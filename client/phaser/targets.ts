// What can be picked on a stage, by the pointer and by the keyboard alike.

import type { StageScene, StageTarget } from './scene.ts'

/** Returns a string that identifies a target. */
export const targetId = (target: StageTarget): string => Object.values(target).join(' ')

/** Lists the targets of the given kinds: nodes, then links, then the messages that can still be dropped. */
export function listTargets(
  { nodes, packets, nowMs }: Pick<StageScene, 'nodes' | 'packets' | 'nowMs'>,
  kinds: readonly StageTarget['kind'][],
): StageTarget[] {
  const ids = nodes.map(({ id }) => id)
  const inFlight = packets.filter(
    ({ fate, heldAt, departMs, arriveMs }) => fate !== 'lost' && !heldAt && departMs <= nowMs && nowMs < arriveMs,
  )
  return [
    ...ids.map((node): StageTarget => ({ kind: 'node', node })),
    ...ids.flatMap((a, index) => ids.slice(index + 1).map((b): StageTarget => ({ kind: 'link', nodes: [a, b] }))),
    ...inFlight.map(({ key }): StageTarget => ({ kind: 'message', key })),
  ].filter(({ kind }) => kinds.includes(kind))
}

/**
 * Returns the index of the target to which a key moves the focus, or null for any other key. Left and Right move by one
 * target. Up and Down move to the first target of another kind, or by one if there is no other.
 */
export function indexAfterKey(targets: readonly StageTarget[], index: number, key: string): number | null {
  const step = { ArrowRight: 1, ArrowDown: 1, ArrowLeft: -1, ArrowUp: -1 }[key]
  if (step === undefined) return null
  const kinds = [...new Set(targets.map(({ kind }) => kind))]
  if (key === 'ArrowLeft' || key === 'ArrowRight' || kinds.length === 1)
    return (index + step + targets.length) % targets.length
  const next = kinds.at((kinds.findIndex(kind => kind === targets[index]?.kind) + step) % kinds.length)
  return targets.findIndex(({ kind }) => kind === next)
}
