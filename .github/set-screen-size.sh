#!/usr/bin/env bash
# Sets the screen of a hosted macOS or Windows runner, which has 1024x768 pixels, to a size that holds the default window.
set -euo pipefail

if [ "$RUNNER_OS" = Windows ]; then
  powershell -NoProfile -Command 'Set-DisplayResolution -Width 1920 -Height 1080 -Force'
else
  brew install displayplacer
  screen=$(displayplacer list | awk '/^Persistent screen id:/ { print $4 }')
  displayplacer "id:$screen res:1920x1080"
fi
