/** The required features that old browsers are most likely to lack, under names that an administrator can look up. */
const REQUIRED_FEATURES: readonly (readonly [name: string, detect: () => unknown])[] = [
  ['WebSocket', () => WebSocket],
  ['Worker', () => Worker],
  ['ResizeObserver', () => ResizeObserver],
  ['structuredClone', () => structuredClone],
  ['Array.findLast', () => 'findLast' in []],
  ['Array.toSorted', () => 'toSorted' in []],
  ['AbortSignal.timeout', () => 'timeout' in AbortSignal],
  ['CompressionStream', () => CompressionStream],
  ['<dialog>', () => HTMLDialogElement],
  ['Canvas roundRect', () => 'roundRect' in CanvasRenderingContext2D.prototype],
  ['CSS @container', () => CSS.supports('container-type', 'size')],
  ['CSS :has()', () => CSS.supports('selector(:has(a))')],
]

/** Returns the names of the required features that this browser lacks or has disabled. */
export const findMissingFeatures = (): string[] =>
  REQUIRED_FEATURES.filter(([, detect]) => {
    try {
      return !detect()
    } catch {
      return true
    }
  }).map(([name]) => name)
