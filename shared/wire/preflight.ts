/**
 * The line of `/preflight`, which tries a laptop's network out without a class: the page sends a number, the server
 * sends it back. Answers are longer than one packet, as those of the game often are: some networks let small ones
 * through and lose the rest.
 */

export const PREFLIGHT_PATH = '/preflight/line'
/** Such a line is ended after so long, in ms: a test takes a minute at most. */
export const PREFLIGHT_MS_MAX = 70_000
export const QUESTION_BYTES = 4
export const ANSWER_BYTES = 2_000
/** What a line is closed with when too many are open. */
export const CLOSED_BUSY = 4_013

/** A question with its number. */
export function questionOf(n: number): Uint8Array<ArrayBuffer> {
  const bytes = new Uint8Array(QUESTION_BYTES)
  new DataView(bytes.buffer).setUint32(0, n)
  return bytes
}

/** The number that an answer gives back. */
export function numberOf(answer: ArrayBuffer): number {
  return new DataView(answer).getUint32(0)
}

/**
 * The place that `/preflight` is given when it joins as a student does, in the shape that the SDK reads. No class has
 * this code: codes have neither I nor L.
 */
export const TRIAL_PLACE = { name: 'trial', processId: 'preflight', roomId: 'TRIAL2', sessionId: 'preflight' } as const
