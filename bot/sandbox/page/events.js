// Server-sent events. Browsers limit open connections, so one tab listens and relays to the rest.

const channel = new BroadcastChannel("veche-sandbox");

export function listen({ onChanges, onConnection }) {
  channel.onmessage = ({ data }) => (data.changes ? onChanges(data.changes) : onConnection(data.isConnected));
  if (!navigator.locks) { open({ onChanges, onConnection }); return; }
  navigator.locks.request("veche-sandbox-listener", () => new Promise(() => open({ onChanges, onConnection })));
}

function open({ onChanges, onConnection }) {
  const source = new EventSource("/sandbox/events");
  const reportConnection = (isConnected) => { onConnection(isConnected); channel.postMessage({ isConnected }); };
  source.onopen = () => reportConnection(true);
  source.onerror = () => {
    reportConnection(false);
    if (source.readyState === EventSource.CLOSED) setTimeout(() => open({ onChanges, onConnection }), 2000);
  };
  source.onmessage = ({ data }) => {
    const changes = JSON.parse(data);
    onChanges(changes);
    channel.postMessage({ changes });
  };
}
