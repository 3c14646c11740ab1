import type { FaultId } from '#shared/faults/index.ts'
import { clockBump, clockDrift, clockStrobe } from './clocks.ts'
import { corrupt, duplicate } from './duplication-corruption.ts'
import { bridge, flapping, link, oneWay, partition, ring } from './partitions.ts'
import type { FaultDefinition } from './definition.ts'
import { latency } from './latency.ts'
import { burstLoss, loss } from './loss.ts'
import { crash, pause, powerCut, restart } from './crash-pause.ts'
import { adversary, hold, rate, reorder } from './queues.ts'
import { slowNode } from './slow.ts'

/** The reference definition of each fault. Every fault must have one. */
export const definitions: { readonly [id in FaultId]: FaultDefinition } = {
  partition,
  'one-way': oneWay,
  link,
  flapping,
  bridge,
  ring,
  latency,
  loss,
  'burst-loss': burstLoss,
  duplicate,
  reorder,
  corrupt,
  rate,
  hold,
  adversary,
  crash,
  'power-cut': powerCut,
  restart,
  pause,
  'slow-node': slowNode,
  'clock-bump': clockBump,
  'clock-strobe': clockStrobe,
  'clock-drift': clockDrift,
}
