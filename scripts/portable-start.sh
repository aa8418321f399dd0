#!/bin/sh
# Runs minutebook with the Node.js in the folder "program" beside this file.
mode=@MODE@
# An office that inspects internet traffic installs its own certificate in the system.
export NODE_USE_SYSTEM_CA="${NODE_USE_SYSTEM_CA:-1}"
# Without arguments, the command was probably double-clicked.
[ "$mode" = command ] && [ $# = 0 ] && mode=start
self=$(readlink -f -- "$0" 2>/dev/null) || self=$0
program=$(dirname -- "$self")/program

# A Linux file manager gives a script no window, and without one nobody could read an error or stop minutebook.
if [ "$mode" != command ] && [ ! -t 0 ] && [ -n "$DISPLAY$WAYLAND_DISPLAY" ] && [ "$(uname)" = Linux ]; then
  for terminal in 'gnome-terminal --' 'ptyxis --' 'konsole -e' 'xfce4-terminal -x' 'x-terminal-emulator -e' 'xterm -e'; do
    command -v "${terminal% *}" >/dev/null && exec $terminal sh "$self" "$@"
  done
fi

if [ -f "$program/node" ]; then
  # The user has allowed this script. macOS would ask again for each program and library that came with it.
  if [ "$(uname)" = Darwin ] && xattr -p com.apple.quarantine "$program/node" >/dev/null 2>&1; then
    xattr -dr com.apple.quarantine "$program"
  fi
  # Some programs that extract ZIP files drop the permission to execute.
  [ -x "$program/node" ] || chmod +x "$program/node" "$program/../minutebook" \
    "$program"/node_modules/@pagefind/*/bin/pagefind_extended "$program/node_modules/open/xdg-open"
  case $("$program/node" --version 2>&1) in
    *libatomic*)
      echo 'minutebook needs the system library libatomic. Install it with "sudo apt install libatomic1" on Debian and Ubuntu, or "sudo dnf install libatomic" on Fedora, and start minutebook again.' >&2
      [ "$mode" = command ] && exit 1
      ;;
    *)
      [ "$mode" = command ] && exec "$program/node" "$program/dist/portable.js" command "$@"
      "$program/node" "$program/dist/portable.js" "$mode" "$@" && exit
      ;;
  esac
else
  echo 'The folder "program" is missing or incomplete. Extract the whole ZIP file, and start minutebook in the new folder.' >&2
  [ "$mode" = command ] && exit 1
fi
echo 'minutebook has stopped because of the problem above. Press Enter to close this window.' >&2
read -r _
exit 1
