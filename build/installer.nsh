; Chromium's sandboxed processes exit at start if the folder inherits another application package's permissions
; (electron/electron#51761). This grants ALL RESTRICTED APPLICATION PACKAGES the read access that it has in Program Files.
!macro customInstall
  nsExec::Exec '"$SYSDIR\icacls.exe" "$INSTDIR" /grant "*S-1-15-2-2:(OI)(CI)(RX)"'
  ; Most systems do not need the permission, so a failure does not stop the installation.
  Pop $0
!macroend
