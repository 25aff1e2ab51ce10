# Tests and packages on each system with the pinned Electron, then installs the package and tests the installed application.
# A version tag also attaches the installers to a draft release.
name: CI

on:
  push:
    branches: [main]
    tags: ["v*"]
  pull_request:
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: true

env:
  XVFB_SCREEN: -screen 0 1920x1080x24

defaults:
  run:
    shell: bash

jobs:
  test:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-24.04]
        # Together they are all of `npm run test:full`.
        command:
          - test:full -- check electron screens
          - test:full -- vitest --shard=1/2
          - test:full -- vitest --shard=2/2
          - test:full -- e2e --shard=1/3
          - test:full -- e2e --shard=2/3
          - test:full -- e2e --shard=3/3
        include:
          - { os: macos-15, command: test }
          - { os: windows-2025, command: test }
          # Many tests of files and processes are in the long tier.
          - { os: macos-15, command: test -- --long vitest }
          - { os: windows-2025, command: test -- --long vitest }
    runs-on: ${{ matrix.os }}
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - run: npm run build
      # Without the binary the Electron tests would be skipped.
      - run: npx --no install-electron
      - if: runner.os == 'Linux'
        # Ubuntu allows Chromium's sandbox only for programs that have an AppArmor profile, as the deb does.
        run: |
          sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0
          xvfb-run -a -s "$XVFB_SCREEN" npm run ${{ matrix.command }}
      - name: Set the screen size
        if: runner.os != 'Linux'
        # Runs the tests even on a runner that lacks this display mode.
        continue-on-error: true
        run: bash .github/set-screen-size.sh
      - if: runner.os != 'Linux'
        run: npm run ${{ matrix.command }}
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: test-results-${{ matrix.os }}-${{ strategy.job-index }}
          path: test-results

  package:
    strategy:
      fail-fast: false
      matrix:
        # One runner for each architecture, so that npm installs the right native addons.
        os: [ubuntu-24.04, macos-15, macos-15-intel, windows-2025]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - run: npm run package
        env:
          # electron-builder otherwise skips even the ad-hoc signature in a pull request. No certificate is involved.
          CSC_FOR_PULL_REQUEST: true
      # The tarball is the same for every system.
      - if: runner.os == 'Linux'
        run: npm run package -- cli

      # Before the tests, so that a failing one does not withhold the installers.
      - uses: actions/upload-artifact@v7
        with:
          name: installers-${{ matrix.os }}
          path: |
            release/*.AppImage
            release/*.deb
            release/*.dmg
            release/*.exe
            release/*.tgz
          if-no-files-found: error

      - name: Set the screen size
        if: runner.os != 'Linux'
        # Runs the tests even on a runner that lacks this display mode.
        continue-on-error: true
        run: bash .github/set-screen-size.sh

      - name: Install and test the deb
        if: runner.os == 'Linux'
        run: |
          sudo apt-get update
          sudo apt-get install -y ./release/*.deb desktop-file-utils
          grep -Fx 'application/x-fencepost-snapshot:*.fence' /usr/share/mime/globs
          test "$(xdg-mime query default application/x-fencepost-snapshot)" = fencepost.desktop
          FENCEPOST_APP=/usr/bin/fencepost xvfb-run -a -s "$XVFB_SCREEN" npm run test:package

      - name: Extract and test the AppImage
        if: runner.os == 'Linux'
        run: |
          sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0
          ./release/*.AppImage --appimage-extract > /dev/null
          FENCEPOST_APP=squashfs-root/fencepost xvfb-run -a -s "$XVFB_SCREEN" npm run test:package

      - name: Install and test the dmg
        if: runner.os == 'macOS'
        run: |
          hdiutil attach release/*.dmg -nobrowse -mountpoint "$RUNNER_TEMP/dmg"
          ditto "$RUNNER_TEMP/dmg/Fencepost.app" /Applications/Fencepost.app
          codesign --verify --deep --strict /Applications/Fencepost.app
          grep -F '<string>fence</string>' /Applications/Fencepost.app/Contents/Info.plist
          FENCEPOST_APP=/Applications/Fencepost.app/Contents/MacOS/Fencepost npm run test:package

      - name: Install and test the Windows installer
        if: runner.os == 'Windows'
        shell: pwsh
        run: |
          Start-Process (Get-Item release/*.exe).FullName -ArgumentList '/S', '/currentuser' -Wait
          Get-Item HKCU:/Software/Classes/.fence
          $env:FENCEPOST_APP = "$env:LOCALAPPDATA/Programs/Fencepost/Fencepost.exe"
          npm run test:package

  # A person publishes the draft, after reading the results of the tests.
  release:
    if: startsWith(github.ref, 'refs/tags/v') && github.event_name == 'push' && !cancelled()
    needs: package
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
        with:
          pattern: installers-*
          path: installers
          merge-multiple: true
      - name: Attach the installers to a draft release
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
        # A new draft often cannot be looked up at once (cli/cli#6599), so it is created with its files.
        run: |
          if is_draft=$(gh release view "$GITHUB_REF_NAME" --json isDraft --jq .isDraft); then
            test "$is_draft" = true
            gh release upload "$GITHUB_REF_NAME" installers/* --clobber
          else
            gh release create "$GITHUB_REF_NAME" installers/* --draft --verify-tag --title "Fencepost ${GITHUB_REF_NAME#v}" --notes 'See CHANGELOG.md.'
          fi
