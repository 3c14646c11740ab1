/**
 * Records the raw WebSocket frames that pages in this process receive. `classroom.ts` imports this module before the
 * Colyseus SDK, which reads the global `WebSocket` when it is loaded.
 */
let frames: Map<string, Uint8Array[]> | null = null

class RecordingSocket extends WebSocket {
  constructor(url: string | URL, protocols?: string | string[]) {
    super(url, protocols)
    if (frames === null) return
    const recorded: Uint8Array[] = []
    frames.set(new URL(url).searchParams.get('sessionId') ?? '', recorded)
    this.addEventListener('message', ({ data }) => {
      if (data instanceof ArrayBuffer) recorded.push(new Uint8Array(data.slice(0)))
      else if (typeof data === 'string') recorded.push(new TextEncoder().encode(data))
    })
  }
}
globalThis.WebSocket = RecordingSocket

/** Records the frames of all pages opened from now on. Call it in `beforeAll`. */
export function startRecordingFrames(): void {
  frames = new Map()
}

/** Call it in `afterAll`. */
export function stopRecordingFrames(): void {
  frames = null
}

/** Returns all frames that the page with this session id has received. */
export function framesOf(sessionId: string): readonly Uint8Array[] {
  return frames?.get(sessionId) ?? []
}

/** Decodes frames as Latin-1, so that tests can search them for strings. */
export function framesToText(sent: readonly Uint8Array[]): string {
  return sent.map(frame => Buffer.from(frame).toString('latin1')).join('\n')
}
