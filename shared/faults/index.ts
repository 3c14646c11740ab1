import type { FaultRegistry } from '../sim/model/fault.ts'
import { adversary } from './network/adversary.ts'
import { bridge } from './network/bridge.ts'
import { burstLoss } from './network/burst-loss.ts'
import { clockBump } from './clock/clock-bump.ts'
import { clockDrift } from './clock/clock-drift.ts'
import { clockStrobe } from './clock/clock-strobe.ts'
import { corrupt } from './network/corrupt.ts'
import { crash } from './node/crash.ts'
import { duplicate } from './network/duplicate.ts'
import { flapping } from './network/flapping.ts'
import { hold } from './network/hold.ts'
import { latency } from './network/latency.ts'
import { link } from './network/link.ts'
import { loss } from './network/loss.ts'
import { oneWay } from './network/one-way.ts'
import { partition } from './network/partition.ts'
import { pause } from './node/pause.ts'
import { powerCut } from './node/power-cut.ts'
import { rate } from './network/rate.ts'
import { reorder } from './network/reorder.ts'
import { restart } from './node/restart.ts'
import { ring } from './network/ring.ts'
import { slowNode } from './node/slow-node.ts'

/** All faults, in the order of the fault palette. The key is the fault's type in recordings and fault plans. */
export const faults = {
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
} as const satisfies FaultRegistry
export type FaultId = keyof typeof faults

/**
 * The same faults, typed for look-up by any string: the result may be undefined.
 *
 * @alias
 */
export const faultRegistry: FaultRegistry = faults
