import { faultRegistry } from '#shared/faults/index.ts'
import type { FaultParams } from '#shared/sim/model/fault.ts'
import type { Input } from '#shared/sim/model/inputs.ts'
import { TIME_MS_MAX } from '#shared/sim/model/limits.ts'
import { validateFaultParams, isFaultParams } from '#shared/sim/validate-fault.ts'
import type { Json, NodeId, SimMs } from '#shared/sim/model/types.ts'

type FaultInput = Extract<Input, { kind: 'fault' }>

/**
 * Measures of a fault's complexity, where lower is simpler: its duration, the number of nodes that it lists, and the
 * number of parameters that introduce randomness.
 */
export interface FaultComplexity {
  durationMs: number
  nodeCount: number
  randomParamCount: number
}

/** Returns the parameters of a known fault as an object. Returns null otherwise, and they are then left unchanged. */
function paramsOf({ type, params }: FaultInput): FaultParams | null {
  return Object.hasOwn(faultRegistry, type) && isFaultParams(params) ? params : null
}

/**
 * Parameter values that remove randomness: every message is affected, latency is constant, and burst loss drops
 * everything in the bad state and nothing in the good state.
 */
const DETERMINISTIC_VALUES: { readonly [name: string]: Json } = {
  share: 100,
  spreadMs: 0,
  shape: 'constant',
  correlation: 0,
  lossBad: 100,
  lossGood: 0,
}
const isRandomParam = (name: string, value: Json): boolean =>
  Object.hasOwn(DETERMINISTIC_VALUES, name) && DETERMINISTIC_VALUES[name] !== value

export function faultComplexity(input: FaultInput): FaultComplexity {
  const values = Object.entries(paramsOf(input) ?? {})
  return {
    // Finite, so that giving one of two endless faults an end reduces the sum.
    durationMs: input.durationMs ?? TIME_MS_MAX,
    nodeCount: values.reduce((nodeCount, [, value]) => nodeCount + (Array.isArray(value) ? value.length : 0), 0),
    randomParamCount: values.filter(([name, value]) => isRandomParam(name, value)).length,
  }
}

/** Returns shorter variants of a fault: ending at `endMs`, and with half the duration. Each lasts at least 1 ms. */
export function shorterVariants(input: FaultInput, endMs: SimMs): FaultInput[] {
  const { durationMs, atMs } = input
  const max = durationMs ?? faultRegistry[input.type]?.durationMsMax ?? 1
  const lengths = [Math.min(max, endMs - atMs), Math.floor(max / 2)]
  return lengths
    .filter(ms => ms >= 1 && (durationMs === null || ms < durationMs))
    .map(ms => ({ ...input, durationMs: ms }))
}

/**
 * Returns the valid variants of a fault with one simplification each: one node removed from a list, or one parameter
 * made deterministic.
 */
export function simplerVariants(input: FaultInput, ids: readonly NodeId[]): FaultInput[] {
  const fault = faultRegistry[input.type]
  const params = paramsOf(input)
  if (fault === undefined || params === null) return []
  const changed = Object.entries(params).flatMap(([name, value]): FaultParams[] => {
    if (isRandomParam(name, value)) return [{ ...params, [name]: DETERMINISTIC_VALUES[name] ?? null }]
    return Array.isArray(value)
      ? value.map((_, index): FaultParams => ({ ...params, [name]: value.toSpliced(index, 1) as Json[] }))
      : []
  })
  return changed
    .filter(variant => validateFaultParams(fault, variant, ids) === null)
    .map(variant => ({ ...input, params: variant }))
}
