"""The repositories of bodies, meetings, ballots, minutes, decisions and polls."""
