# The targets create .venv and install the Python packages they need. Only test-deploy needs root.
#
#   make run           start the bot; ARGS="sandbox --port 8081" is passed to python -m bot
#   make quick         the tests of one area, such as AREA=meetings
#   make test          the unit tests and the scenarios marked `essential`: run it for every commit
#   make test-all      the unit tests and all scenarios but the `nightly`; with either, ARGS=tests/unit runs just those
#   make test-rest     the scenarios of test-all that `make test` leaves out
#   make test-system   route crawl, browser, subprocess and fuzz tests; docs/contributing/checks.md lists what they need
#   make test-postgres the storage and scenario tests on a throw-away PostgreSQL server
#   make test-deploy   install the service and Compose by the operator's guide; only on a throw-away machine
#   make check         size, formatting, lint, types, import contracts, coverage of the rules, dependency audit
#   make ci            test, then ci-rest: check, docs-site, test-rest, test-postgres-essential and test-system
#   make ci-full       the same, then test-nightly, test-postgres-rest and test-plugins
#   make wheel         build dist/veche-*.whl
#   make coverage      coverage of bot/ and storage/ by the unit and scenario tests
#   make bench         benchmarks
#   make docs          regenerate .env.example and the references of settings, commands and the framework
#   make docs-site     build the documentation's site in build/site; a dead link fails it
#   make screenshots   take docs/pictures anew; docs/contributing/documentation.md says what it needs
#   make lock          upgrade the locked dependencies, or one with UPGRADE='-P pydantic'; needs uv
#
# PYTHON=/path/to/python3 selects the interpreter for a new .venv.

SHELL := /bin/sh
.DEFAULT_GOAL := run
.PHONY: run quick test test-all test-rest test-system test-nightly test-plugins test-deploy
.PHONY: ci ci-rest ci-full
.PHONY: test-postgres test-postgres-essential test-postgres-rest
.PHONY: wheel coverage check audit bench screenshots lock

# Without cached bytecode, each start and each subprocess of a test compiles the product again.
unexport PYTHONDONTWRITEBYTECODE

IN_VENV := .venv/bin/python -m
VERSION_CHECK := import sys; sys.exit(not (3, 11) <= sys.version_info[:2] <= (3, 14))
INSTALL := $(IN_VENV) pip install --quiet --require-hashes --no-deps --no-input --retries 2 \
	--disable-pip-version-check
# Fixture snapshots are cached per worker, so all tests of a file go to the same worker.
PYTEST := $(IN_VENV) pytest --numprocesses=auto --dist=loadfile
PLUGIN_UNIT_TESTS := $(wildcard tests/plugins/*/unit)
SCENARIOS := tests/scenarios $(wildcard tests/plugins/*/scenarios)
SYSTEM_TESTS := tests/system $(wildcard tests/plugins/*/system)
FAST_TESTS := tests/unit $(PLUGIN_UNIT_TESTS) $(SCENARIOS)
RULES_TESTS := tests/unit/features tests/unit/lib/test_work_calendar.py $(PLUGIN_UNIT_TESTS)
POSTGRES_TESTS := tests/unit/storage $(SCENARIOS)

# Recreate .venv if its interpreter is gone, for example after a system upgrade.
$(shell test -x .venv/bin/python || rm -f .venv/.run .venv/.test .venv/.dev .venv/.docs)

run: .venv/.run
	@exec $(IN_VENV) bot $(ARGS)

quick: .venv/.test
	@$(PYTEST) --area='$(AREA)' $(FAST_TESTS) $(ARGS)

test: .venv/.test
	@$(PYTEST) $(ARGS)
	@echo 'To run the other scenarios too, use "make test-all".'

test-all: .venv/.test
	@$(PYTEST) $(or $(ARGS),-m 'not nightly' $(FAST_TESTS))

test-rest: .venv/.test
	@$(PYTEST) -m 'not essential and not nightly' $(SCENARIOS)

# A few system tests take minutes each, so a worker that is done takes over tests from another.
test-system: .venv/.dev
	@$(PYTEST) --dist=worksteal $(or $(ARGS),-m 'not nightly' $(SYSTEM_TESTS))

test-nightly: .venv/.dev
	@$(PYTEST) -m nightly $(SCENARIOS)
	@$(PYTEST) --dist=worksteal -m nightly $(SYSTEM_TESTS)

test-postgres: .venv/.dev
	@$(PYTEST) --postgres $(or $(ARGS),$(POSTGRES_TESTS))

test-postgres-essential: .venv/.dev
	@$(PYTEST) --postgres -m essential $(POSTGRES_TESTS)

test-postgres-rest: .venv/.dev
	@$(PYTEST) --postgres -m 'not essential' $(POSTGRES_TESTS)

test-plugins: .venv/.dev
	@$(PYTEST) --dist=worksteal tests/plugins/test_deletion.py $(ARGS)

# One process, because the installations take turns on the machine. After a failure, each further
# test would wait for a bot that may be gone.
test-deploy: .venv/.test
	@$(IN_VENV) pytest --deploy --exitfirst --verbose tests/deploy $(ARGS)

ci:
	$(call run_stages,test ci-rest)

ci-rest:
	$(call run_stages,check docs-site test-rest test-postgres-essential test-system)

ci-full: ci
	$(call run_stages,test-nightly test-postgres-rest test-plugins)

# Makes the targets $(1) in turn, prints the time of each, and stops at the first that fails.
define run_stages
	@for stage in $(1); do \
		started=$$(date +%s); \
		$(MAKE) --no-print-directory $$stage; status=$$?; \
		seconds=$$(($$(date +%s) - started)); \
		echo "Stage $$stage took $$((seconds / 60)) min $$((seconds % 60)) s."; \
		test $$status = 0 || exit $$status; \
	done
endef

wheel: .venv/.run
	@$(IN_VENV) pip wheel --quiet --no-deps --disable-pip-version-check --wheel-dir dist .

# The empty configuration replaces the one in pyproject.toml, which measures only the rules.
coverage: .venv/.dev
	@$(PYTEST) $(or $(ARGS),$(FAST_TESTS)) --cov=bot --cov=storage --cov-branch \
		--cov-config=/dev/null --cov-report=term:skip-covered --cov-report=html:build/coverage

bench: .venv/.dev
	@mkdir -p build
	@$(IN_VENV) tests.bench $(ARGS)

screenshots: .venv/.dev
	@$(IN_VENV) tests.support.screenshots

check: .venv/.dev
	@$(IN_VENV) tests.support.size
	@$(IN_VENV) ruff format --check .
	@$(IN_VENV) ruff check .
	@$(IN_VENV) mypy
	@.venv/bin/python -c 'from importlinter.cli import lint_imports_command as check; check()'
	@$(IN_VENV) pytest --quiet tests/lint
	@$(PYTEST) --quiet --cov --cov-report=term $(RULES_TESTS)
	@$(MAKE) --no-print-directory audit

.PHONY: docs docs-site
docs: .venv/.dev
	@$(IN_VENV) tests.support.references

docs-site: .venv/.docs
	@.venv/bin/python docs/site/build.py
	@echo 'To read it, run "python3 -m http.server --bind 127.0.0.1 --directory build/site".'

# pip-audit failing with a report means a known vulnerability. A missing report, or one without
# results, means that the vulnerability database was unreachable, which is only a warning.
audit: .venv/.dev
	@mkdir -p build && rm -f build/audit.json
	@if $(IN_VENV) pip_audit --progress-spinner off --timeout 15 --disable-pip --require-hashes \
		--requirement requirements/dev.txt --format json --output build/audit.json \
		> build/audit.log 2>&1; then \
		grep -q '"vulns"' build/audit.json && exit 0; \
	elif test -s build/audit.json; then \
		cat build/audit.log build/audit.json; exit 1; \
	fi; \
	echo 'Warning: the vulnerability database is unreachable, so the locked dependencies were not audited' \
		'(see build/audit.log).'

# Each lock file includes the one above it, so one environment serves them all.
.venv/.run: requirements.txt
	$(call install,requirements.txt,.venv/.run)

.venv/.test: requirements/test.txt requirements.txt
	$(call install,requirements/test.txt,.venv/.run .venv/.test)

.venv/.dev: requirements/dev.txt requirements/test.txt requirements.txt
	$(call install,requirements/dev.txt,.venv/.run .venv/.test .venv/.dev)

.venv/.docs: requirements/docs.txt
	$(call install,requirements/docs.txt,.venv/.docs)

# $(1) is the lock file, $(2) the stamp files to create on success. build/installing holds the PID
# of the installer. If that process is gone, the installation was interrupted and starts over.
define install
	@mkdir -p build; \
	if test -e build/installing && kill -0 "$$(cat build/installing)" 2>/dev/null; then \
		echo 'Another make is installing: wait until it is done, or delete build/installing, then' \
			'try again.' >&2; \
		exit 1; \
	fi; \
	if test -e build/installing || ! .venv/bin/python -c 'import pip; $(VERSION_CHECK)' 2>/dev/null; then \
		$(find_python); \
		echo "Creating .venv with $$python ..."; \
		echo $$$$ > build/installing; \
		"$$python" -m venv --clear .venv || exit 1; \
	fi; \
	echo $$$$ > build/installing; \
	echo 'Installing $(1); this takes about a minute ...'; \
	if ! PIP_USER=0 $(INSTALL) --requirement $(1) > build/install.log 2>&1; then \
		tail -n 5 build/install.log >&2; \
		echo 'The packages could not be installed: build/install.log says why. If the package index' \
			'is unreachable, set PIP_INDEX_URL to a mirror.' >&2; \
		exit 1; \
	fi; \
	touch $(2) && rm -f build/installing
endef

# Run each candidate, because a pyenv shim can be on PATH without working. Debian's Python lacks
# ensurepip until python3-venv is installed.
define find_python
	python= ; venv_package= ; \
	for name in $(or $(PYTHON),python3.14 python3.13 python3.12 python3.11 python3); do \
		if "$$name" -c 'import venv, ensurepip; $(VERSION_CHECK)' 2>/dev/null; then python=$$name; break; fi; \
		if "$$name" -c '$(VERSION_CHECK)' 2>/dev/null; then \
			venv_package=$$("$$name" -c 'import sys; print("python%d.%d-venv" % sys.version_info[:2])'); \
		fi; \
	done; \
	if test -z "$$python" && test -n "$$venv_package"; then \
		echo "This Python lacks the venv module: run \"sudo apt install $$venv_package\"," \
			'then try again.' >&2; exit 1; \
	elif test -z "$$python"; then \
		echo "Veche needs Python 3.11 to 3.14, and $(or $(PYTHON),python3) is" \
			"$$("$$name" -c 'import sys; print(sys.version.split()[0])' 2>/dev/null || echo missing):" \
			'select one with "make PYTHON=/path/to/python3", or use "uv run veche", which fetches one.' >&2; exit 1; \
	fi
endef

# All lock files get the same versions and contain no index URL. requirements/postgres.txt has only
# the driver, which the image installs beside requirements.txt, and requirements/docs.txt only the
# tools of `make docs-site`.
UPGRADE := --upgrade
LOCK := uv pip compile --quiet $(UPGRADE) --universal --python-version 3.11 --generate-hashes \
	--no-emit-index-url --no-emit-find-links --no-header --no-annotate

lock:
	@command -v uv > /dev/null || { echo 'make lock needs uv: run "pipx install uv".' >&2; exit 1; }
	@$(LOCK) pyproject.toml --extra postgres --extra test --group dev \
		--output-file requirements/dev.txt
	@$(LOCK) pyproject.toml --extra test --constraint requirements/dev.txt \
		--output-file requirements/test.txt
	@$(LOCK) pyproject.toml --constraint requirements/dev.txt --output-file requirements.txt
	@echo 'psycopg[binary]' | $(LOCK) - --constraint requirements/dev.txt \
		--output-file requirements/postgres.txt
	@$(LOCK) --group docs --constraint requirements/dev.txt --output-file requirements/docs.txt
