/** What the game needs, by the names under which an administrator looks it up. Old browsers lack these first. */
const NEEDED: readonly (readonly [name: string, find: () => unknown])[] = [
  ['WebSocket', () => WebSocket],
  ['Worker', () => Worker],
  ['ResizeObserver', () => ResizeObserver],
  ['structuredClone', () => structuredClone],
  ['Array.findLast', () => 'findLast' in []],
  ['AbortSignal.timeout', () => 'timeout' in AbortSignal],
  ['CompressionStream', () => CompressionStream],
  ['<dialog>', () => HTMLDialogElement],
  ['Canvas roundRect', () => 'roundRect' in CanvasRenderingContext2D.prototype],
  ['CSS @container', () => CSS.supports('container-type', 'size')],
]

/** The names of what this browser lacks, or has switched off. */
export const lacking = (): string[] =>
  NEEDED.filter(([, find]) => {
    try {
      return !find()
    } catch {
      return true
    }
  }).map(([name]) => name)
