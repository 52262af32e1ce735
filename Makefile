# `make ci` runs all that CI runs. docs/dev/performance.md says how long it takes.

# RELEASE is the newest release.
RELEASE = d4eedb08

# SCREENS are the packages that run a screen.
SCREENS = ./ui/screen $(patsubst %/,./%,$(wildcard ui/tools/*/)) ./ui/lessons ./ui/pictures ./internal/class

.PHONY: ci release-check quick old-recordings fmt vet lint complexity test test-long race truth compat interop recorder copy-recorder bench bench-upstream bench-recorder soak kill fuzz update untranslated pictures etcd accuracy repairs tidy release windows

ci:
	bash .ci/run

# Runs the checks of CI with all seeds and cases. CI has only a share of them.
release-check:
	RAFTVIZ_TEST_SHARE=1 bash .ci/run

# Runs a target for .ci/run.
timed-%:
	@bash .ci/timed $* $(MAKE) $*

# Checks the code, and tests the lab and the packages in which a Go file differs from the commit SINCE. Most tests of a pane
# are in screen and truth, so any change below ui/ adds these two.
SINCE ?= HEAD
CHANGED = $(shell git diff --name-only $(SINCE); git ls-files --others --exclude-standard)
CHANGED_PACKAGES = $(filter $(patsubst %/,raftviz/%,$(dir $(filter %.go,$(CHANGED)))),$(shell go list ./...))
OF_LAB = raftviz/cluster raftviz/cluster/sim raftviz/cluster/realtime raftviz/cluster/internal/commandtests
OF_SCREEN = $(if $(filter-out %.md,$(filter ui/%,$(CHANGED))),raftviz/ui/screen raftviz/ui/tools/debugger raftviz/ui/internal/truth)
quick: fmt complexity vet
	GOGC=400 go test -vet=off $(sort $(OF_LAB) $(OF_SCREEN) $(CHANGED_PACKAGES))

fmt:
	@files="$$(gofmt -l */)"; test -z "$$files" || { echo "not gofmt'ed: $$files"; exit 1; }

# Checks go.mod and go.sum. It downloads the modules that the tests of all dependencies need, so only GitHub's workflow runs it.
tidy:
	go mod tidy -diff

# The pattern ./... leaves out testdata.
CHECKED = ./... ./cluster/command/testdata/draw
vet:
	go vet $(CHECKED)

# go.mod has the version of the linter.
lint:
	go tool staticcheck $(CHECKED)

# Fails for a new function with a cyclomatic complexity above 20.
complexity:
	bash .ci/complexity $(RELEASE)

test:
	go test ./...

# The long forms of the tests: all cases, and more repetitions. With RAFTVIZ_TEST_SHARE=N, they have an Nth of these.
test-long:
	bash .ci/long

# The race detector is slow, so it only runs the tests of concurrent code.
race:
	bash .ci/race

# Judges the statements about 5,000 runs, whose seeds follow from the commit. CONTRIBUTING.md has the method.
# Fix faults with seeds below 1,000,000, which no commit selects.
TRUTH ?= $(shell first=$$((1000000 + 0x$$(git rev-parse HEAD | cut -c 1-5) * 5000)) && echo $$first-$$((first + 4999)))
truth:
	go test ./ui/internal/truth -count 1 -timeout 6h -v -seeds $(TRUTH) -reach -workers $$(getconf _NPROCESSORS_ONLN)

# Checks that what was released keeps working.
RELEASED = ./cmd/raftviz/testdata/released
compat: old-recordings marks steps
	RAFTVIZ_TEST_EFFORT=3 go test -count 1 ./cmd/raftviz ./internal/class/sshserver ./cluster/session $(SCREENS) -run TestReleased

# Compares the marks of RELEASE with those of the work tree. MARKS="-seed 2 -keep DIR" generates other inputs, and keeps them.
.PHONY: marks
marks:
	bash .ci/marks $(RELEASE) $(MARKS)

# Compares the steps of RELEASE with those of the work tree, on generated scripts. STEPS="-seed 5000 -scripts 2000" generates
# others. STEPS=-texts also compares the sentences, for a change that must change nothing.
.PHONY: steps
steps:
	bash .ci/steps $(RELEASE) $(STEPS)

# Opens the .raftrec files of each release. With marks and steps, this is the part of compat that test and test-long lack.
old-recordings:
	go test -c -o .cache/recorder.test ./internal/open/raftrec
	cd internal/open/raftrec && for files in $(abspath $(wildcard $(RELEASED)/*/recording)); do \
		$(CURDIR)/.cache/recorder.test -recordings $$files || exit 1; \
	done

# Tests clusters that have nodes of raftviz and of etcd's raftexample. The tests are a separate module. They
# are skipped if raftexample cannot be downloaded, but those of the small node are not. Go does not see changes outside
# of a module, so it must not cache the results.
interop:
	@go list -C internal/live/upstream go.etcd.io/etcd/v3/contrib/raftexample >/dev/null || echo "skipped: raftexample cannot be downloaded"
	cd internal/live/upstream && go vet ./... && go test -count 1 -parallel 3 ./...

# Writes the module files of `raftviz loop new --program` again, with the versions of go.mod.
.PHONY: program-module
program-module:
	dir=$$(mktemp -d) && trap 'rm -rf $$dir' EXIT && cp go.mod go.sum cluster/program/smallnode/*.go $$dir && \
		go mod edit -C $$dir -module smallnode $$(go list -f '-droptool {{.ImportPath}}' tool) && go mod tidy -C $$dir && \
		cp $$dir/go.mod cmd/raftviz/smallnode/go.mod.txt && cp $$dir/go.sum cmd/raftviz/smallnode/go.sum.txt

# The packages that record the raft nodes of other programs are modules of their own, one for each version of raft.
RECORDER = cluster/recorder

# Tests the modules, and what raftviz says about their recordings.
recorder:
	bash $(RECORDER)/generate --check
	lint=$$(go tool -n staticcheck) && for raft in etcd raft raft37; do \
		(cd $(RECORDER)/$$raft && go vet ./... && $$lint ./...) || exit 1; \
	done
	files=$$(mktemp -d) && trap 'rm -rf $$files' EXIT && for raft in etcd raft; do \
		go test -C $(RECORDER)/$$raft -count 1 . -keep $$files && \
		go test ./internal/open/raftrec -recordings $$files || exit 1; \
		rm $$files/*; \
	done
	go test -C $(RECORDER)/raft37 -count 1 .
	go test -count 1 ./internal/open/raftrec -run TestExample -parallel 12 -example

copy-recorder:
	bash $(RECORDER)/generate

# Measures how much recording a cluster costs.
bench-recorder:
	for raft in etcd raft; do (cd $(RECORDER)/$$raft && go test -run '^$$' -bench . -benchtime 100x) || exit 1; done

# Compares the speed of raftviz with raftexample, and with the builds in AGAINST. docs/dev/performance.md has the results.
bench-upstream:
	cd internal/live/upstream && go run ./bench $(abspath $(AGAINST))

# Tests the Windows build under Wine. This is skipped if Wine cannot be installed.
windows:
	bash .ci/windows

# Builds the page: dist/web/ for a web host, and dist/raftviz.html for a disk. It needs Node.js and npm. Its tests and
# benchmarks also need Chromium. See docs/web.md.
.PHONY: web web-test web-build browser bench-web
WEB = cmd/raftviz/internal/web
web: $(WEB)/node_modules/.package-lock.json
	cd $(WEB) && node build.ts
$(WEB)/node_modules/.package-lock.json: $(WEB)/package-lock.json
	cd $(WEB) && npm ci --no-audit --no-fund
web-test: web-build
	$(MAKE) browser
# Builds the page and the programs of its tests, and checks their source.
web-build: web
	lint=$$(go tool -n staticcheck) && export GOOS=js GOARCH=wasm GOWORK="$(CURDIR)/.cache/web/go.work" && \
		export GOFLAGS="$$GOFLAGS $$(cat .cache/web/goflags)" && \
		$$lint -tests=false $(SCREENS) ./cluster/userloop ./$(WEB)/... && go vet ./$(WEB)/... && \
		go build -o .cache/scripts.wasm ./$(WEB)/test/scripts && \
		for dir in $(SCREENS); do (cd $$dir && go vet $$(go list -f '{{join .GoFiles " "}}')) || exit 1; done # their tests do not compile for a browser
	go build -o .cache/ ./cmd/raftviz
	cd $(WEB) && npx tsc && npx eslint
# Tests in Chromium what web-build has built.
browser:
	cd $(WEB) && node --test --test-concurrency 1 --test-reporter spec test/*.test.js
bench-web: web
	node $(WEB)/test/bench.js

# These tests take too long for CI: soak causes faults for ten minutes, and kill kills processes 200 times.
soak:
	RAFTVIZ_TEST_EFFORT=300 go test ./internal/live -run TestSoak -v -timeout 20m
kill:
	RAFTVIZ_TEST_EFFORT=50 go test ./cmd/raftviz -run TestKilledProcesses -v -timeout 60m

# Prints the figures of docs/dev/performance.md. The last one needs a warm build cache, so run the tests once before.
BENCH = -run '^$$' -bench
bench:
	@go version
	for round in $$(seq 5); do GOMAXPROCS=1 go test ./cluster $(BENCH) Puts -benchtime 1x || exit 1; done
	GOMAXPROCS=1 go test ./cluster $(BENCH) Flat/all_up -benchtime 1x
	GOMAXPROCS=1 go test ./cluster $(BENCH) Start -benchtime 50x
	GOMAXPROCS=1 go test ./cluster/session $(BENCH) 'Goto|Fork|Causes|Can'
	go test ./cluster/session $(BENCH) WhatBreaks -benchtime 1x
	go test ./cluster/session ./cluster/explain/why $(BENCH) 'Proof|Why|Seeds' -benchtime 3x
	GOMAXPROCS=1 go test ./cluster/explore $(BENCH) Explore -benchtime 10x
	GOMAXPROCS=1 go test ./ui/screen $(BENCH) '^BenchmarkView$$' -benchtime 500x -count 5
	GOMAXPROCS=1 go test ./ui/screen $(BENCH) '^Benchmark(Tick|Table|BusyReady)$$' -benchtime 500x -count 5
	go test ./ui/screen $(BENCH) BackInTheDiskView -benchtime 20x
	go test ./ui/screen $(BENCH) LargeValues -benchtime 5x -timeout 30m
	go test ./ui/screen $(BENCH) FirstFrame -benchtime 20x
	go test ./ui/screen $(BENCH) KeyToFrame/pty -benchtime 200x
	go test ./ui/tools/debugger $(BENCH) Files -benchtime 200x
	go test ./internal/debug $(BENCH) . -benchtime 1x -timeout 1h
	go test ./walkthrough $(BENCH) 'Check/^(members|all)$$' -benchtime 2x
	go test ./internal/loopcheck $(BENCH) Verdict -benchtime 1x
	go test ./cmd/raftviz $(BENCH) Grade -benchtime 1x
	go test ./internal/class/sshserver $(BENCH) Followers -benchtime 40x
	go test ./internal/class/sshserver $(BENCH) Vote -benchtime 20x
	go test ./internal/class/sshserver $(BENCH) Presenter -benchtime 400x -count 3
	go test ./internal/open/logs $(BENCH) Read -benchtime 2x
	go test ./internal/open/diagnose $(BENCH) Elections -benchtime 2x
	go test ./internal/open/datadir $(BENCH) MillionEntries/values=false -benchtime 1x
	go test ./internal/open/diagnose $(BENCH) LargeDatabases -benchtime 1x
	go test -C $(RECORDER)/raft $(BENCH) Recording/memory -benchtime 100x -count 5
	go test ./internal/live $(BENCH) 'Put$$' -benchtime 30000x
	go test ./cmd/raftviz $(BENCH) LiveMemory -benchtime 1x -timeout 1h
	@for round in $$(seq 5); do \
		TIMEFORMAT='BenchmarkTests 1 %0R s %0U user-s %0S system-s' bash -c 'time go test -count 1 ./...' 2>&1 || exit 1; \
	done

# Runs each fuzz test for FUZZTIME. `make test` runs only their seeds.
FUZZTIME ?= 30s
fuzz:
	git grep -o '^func Fuzz[A-Za-z0-9_]*' -- '*_test.go' | while IFS=': ' read -r file _ name; do \
		go test -C $$(dirname $$file) -run '^$$' -fuzz "^$$name\$$" -fuzztime $(FUZZTIME) || exit 1; \
	done

# Lists the texts of the interface that have no translation. They appear in English.
untranslated:
	@go test ./ui/lang -count 1 -run TestTheCatalogueFitsTheSource -v | grep 'is not translated' || echo "every text is translated"

# Writes the golden files and the generated pages again. Read the diff afterwards.
update:
	go test ./cluster/command ./cluster/record ./cluster/transcript ./ui/config ./ui/internal/code/raftexample ./ui/internal/code/differences -run 'TestDocs|TestOutputMatchesItsGoldenFile' -update
	go test ./cluster/explain/why ./cluster/explain/trace ./cluster/command/show $(addprefix ./cluster/explain/,readycause whycause forecast stack) ./ui/internal/caption/subject -rewrite
	go test $$(grep -rlE --include='*_test.go' 'exp/golden|frametest' ui | xargs -n 1 dirname | sort -u | sed 's|^|./|') -update
	$(MAKE) pictures

# Draws the pictures in docs/pictures.
pictures:
	RAFTVIZ_TEST_EFFORT=3 go test ./cmd/raftviz -run 'Picture.*Fresh' -update
	RAFTVIZ_TEST_EFFORT=3 go test ./ui/screen ./ui/tools/debugger -run 'Picture.*Fresh' -update

# Builds real etcd 3.4 to 3.7. CI does not need it.
ETCD ?= .cache/etcd
etcd:
	bash internal/open/tools/incidents/build-etcd $(ETCD)

# Records the seeds from the first to the last of SEEDS, unless they are in RECORDINGS, and scores `raftviz open` on
# them. SCORE=-list lists the wrong statements. docs/open.md has the results.
SEEDS ?= 13001 13110
RECORDINGS ?= .cache/recordings
accuracy: etcd
	go build -o .cache/ ./cmd/raftviz ./internal/open/tools/incidents
	seq $(SEEDS) | xargs -n 1 -P 6 .cache/incidents record $(ETCD) $(RECORDINGS)
	@.cache/incidents $(SCORE) score .cache/raftviz $$(seq -f '$(RECORDINGS)/%.0f' $(SEEDS))

# Does the same for raftexample, in the version of `make interop`.
.PHONY: accuracy-raftexample
EXAMPLE_SEEDS ?= 161 220
accuracy-raftexample:
	go build -o .cache/ ./cmd/raftviz ./internal/open/tools/incidents
	go build -C internal/live/upstream -o $(CURDIR)/.cache/ go.etcd.io/etcd/v3/contrib/raftexample
	seq $(EXAMPLE_SEEDS) | xargs -n 1 -P 10 .cache/incidents example .cache/raftexample $(RECORDINGS)/raftexample
	@.cache/incidents $(SCORE) score .cache/raftviz $$(seq -f '$(RECORDINGS)/raftexample/%.0f' $(EXAMPLE_SEEDS))

# Runs the printed plans of seeded repairs on real etcd, and compares the results with the lab.
REPAIRS ?= 6001 6076
repairs: etcd repairs-combined repairs-forked
	go build -o .cache/ ./internal/open/tools/repairs
	seq $(REPAIRS) | xargs -n 1 -P 10 .cache/repairs record $(ETCD) .cache/repaired
	printf '%s\n' 3.4 3.5 3.6 3.7 | xargs -n 1 -P 4 .cache/repairs revive $(ETCD) .cache/revived
	@.cache/repairs score $$(seq -f '.cache/repaired/%.0f' $(REPAIRS))

# Causes two faults at once on etcd 3.4 and 3.6, and follows the report. 81 seeds have each ordered pair of faults.
.PHONY: repairs-combined
COMBINED ?= 1001 1081
repairs-combined: etcd
	go build -o .cache/ ./internal/open/tools/repairs
	for version in 3.4 3.6; do seq $(COMBINED) | xargs -n 1 -P 12 .cache/repairs combine $(ETCD) .cache/combined $$version || exit 1; done
	@.cache/repairs tally $$(for version in 3.4 3.6; do seq -f ".cache/combined/$$version-%.0f" $(COMBINED); done)

# Causes two histories on etcd 3.4 and 3.6, and follows the report. 15 seeds have each variant.
.PHONY: repairs-forked
FORKED ?= 101 115
repairs-forked: etcd
	go build -o .cache/ ./internal/open/tools/repairs
	for version in 3.4 3.6; do seq $(FORKED) | xargs -n 1 -P 3 .cache/repairs fork $(ETCD) .cache/forked $$version || exit 1; done
	@.cache/repairs tally $$(for version in 3.4 3.6; do seq -f ".cache/forked/$$version-%.0f" $(FORKED); done)

# Builds the files of a release in dist/: a static program for each system, the licences of what they link, completions
# for shells, man pages and checksums. The version comes from the git tag.
SYSTEMS = $(foreach os,linux darwin windows,$(os)/amd64 $(os)/arm64)
release:
	rm -rf dist && mkdir -p dist/completions dist/man
	bash .ci/notices $(SYSTEMS) >dist/raftviz-notices.txt
	for system in $(SYSTEMS); do \
		os=$${system%/*}; arch=$${system#*/}; name=$$os-$$arch; \
		case $$os in darwin) name=macos-$$arch;; windows) name=$$name.exe;; esac; \
		echo $$name; \
		CGO_ENABLED=0 GOOS=$$os GOARCH=$$arch go build -buildvcs=true -trimpath -ldflags '-s -w' -o dist/raftviz-$$name ./cmd/raftviz || exit 1; \
	done
	for shell in bash zsh fish powershell; do go run ./cmd/raftviz completion $$shell >dist/completions/raftviz.$$shell || exit 1; done
	SOURCE_DATE_EPOCH=$$(git log -1 --format=%ct) go run ./cmd/raftviz man dist/man
	$(MAKE) web && tar -C dist -czf dist/raftviz-web.tar.gz web
	cd dist && sha256sum raftviz* >checksums.txt
