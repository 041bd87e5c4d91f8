"""What the browser tests of the main pages also open."""

MAIN_PATH = "/documents"
