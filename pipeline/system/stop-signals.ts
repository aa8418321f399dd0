// The signals that ask a process to stop, with their exit codes.

/** SIGHUP is sent when the terminal or console window closes, and SIGBREAK by Ctrl-Break on Windows. */
export const stopExitCodes = { SIGINT: 130, SIGTERM: 143, SIGHUP: 129, SIGBREAK: 149 } as const;

export type StopSignal = keyof typeof stopExitCodes;

export const stopSignals = Object.keys(stopExitCodes) as StopSignal[];
