import { describe, expect, test } from 'vitest'
import { appliedEverywhere } from '#shared/invariants/index.ts'
import type { DeliveryEvent } from '#shared/invariants/causality/causal-delivery.ts'
import { nodeIds } from '#shared/sim/create-world.ts'
import type { FactOf } from '#shared/sim/model/facts.ts'
import type { SimMs } from '#shared/sim/model/types.ts'
import { createRandomInt } from '../../sim/fuzz.ts'
import type { RandomInt } from '../../sim/fuzz.ts'
import { contractErrors } from '../contract.ts'
import type { RunFacts } from '../scripted-run.ts'
import { syntheticRun, syntheticExtractor } from '../synthetic-run.ts'
import type { SyntheticEvent } from '../synthetic-run.ts'

const WITHIN_MS = 4_000
const violationsOf = ({ facts }: RunFacts): FactOf<'violated'>[] => facts.filter(fact => fact.kind === 'violated')
const ids = nodeIds(3)

/** Generates random creations and applications of updates, one per second, while a fault starts and ends. */
function generateEvents(rng: RandomInt): SyntheticEvent<DeliveryEvent>[] {
  const events: SyntheticEvent<DeliveryEvent>[] = []
  let faultActive = false
  for (let index = 0, createdCount = 0; index < rng(4, 16); index++) {
    const atMs = 1_000 * (index + 1)
    const node = ids[rng(0, 2)] as string
    if (rng(0, 3) === 0) {
      faultActive = !faultActive
      events.push({ atMs, fault: faultActive ? 'started' : 'ended' })
    } else if (createdCount === 0 || rng(0, 3) === 0)
      events.push({
        atMs,
        node,
        event: { change: 'made', operation: `u${createdCount++}`, node },
      })
    else events.push({ atMs, node, event: { change: 'applied', operation: `u${rng(0, createdCount - 1)}`, node } })
  }
  return events
}

/**
 * Returns the nodes that lack an update throughout a fault-free period of `WITHIN_MS` after its creation. Examines
 * every period, update and node.
 */
function expectedLateNodes(events: readonly SyntheticEvent<DeliveryEvent>[]): string[] {
  const faultFreePeriods: [SimMs, SimMs][] = [[0, Infinity]]
  for (const item of events) {
    if (!('fault' in item)) continue
    if (item.fault === 'ended') faultFreePeriods.push([item.atMs, Infinity])
    else {
      const last = faultFreePeriods[faultFreePeriods.length - 1]
      if (last !== undefined) last[1] = item.atMs
    }
  }
  const deliveries = events.flatMap(item => ('event' in item ? [item] : []))
  return ids.filter(node =>
    faultFreePeriods.some(([fromMs, toMs]) =>
      deliveries.some(({ atMs, event: { change, operation } }) => {
        const dueMs = Math.max(atMs, fromMs) + WITHIN_MS
        return (
          change === 'made' &&
          dueMs <= toMs &&
          !deliveries.some(
            ({ event, atMs: appliedMs }) => event.operation === operation && event.node === node && appliedMs < dueMs,
          )
        )
      }),
    ),
  )
}

describe('applied-everywhere', () => {
  const search = (withinMs: number): { error: string | null; violated: number } => {
    const invariant = appliedEverywhere(syntheticExtractor<DeliveryEvent>(), withinMs)
    let violated = 0
    for (let seed = 1; seed <= 300; seed++) {
      const events = generateEvents(createRandomInt(seed, 'spread'))
      const run = syntheticRun('applied-everywhere', invariant, events)
      const nodes = [...new Set(violationsOf(run).map(item => String(item.values['node'])))].toSorted()
      if (nodes.join() !== expectedLateNodes(events).join())
        return {
          error: `seed ${seed}: late are ${nodes.join()}, by definition ${expectedLateNodes(events).join()}`,
          violated,
        }
      const [contractError] = contractErrors('applied-everywhere', invariant, run)
      if (contractError !== undefined) return { error: `seed ${seed}: ${contractError}`, violated }
      if (nodes.length > 0) violated++
    }
    return { error: null, violated }
  }
  test('reports the same late nodes as the definition on random runs', () => {
    const { error, violated } = search(WITHIN_MS)
    expect(error).toBeNull()
    expect(violated).toBeGreaterThan(30)
    expect(violated).toBeLessThan(270)
  })
  test('the comparison detects a deadline that is one second too long', () =>
    expect(search(WITHIN_MS + 1_000).error).not.toBeNull())
  test('postpones the deadline if a fault starts before it', () => {
    const invariant = appliedEverywhere(syntheticExtractor<DeliveryEvent>(), WITHIN_MS)
    const createdCount: SyntheticEvent<DeliveryEvent> = {
      atMs: 1_000,
      node: 'A',
      event: { change: 'made', operation: 'x', node: 'A' },
    }
    const nodesAt = (faultMs: SimMs): SimMs[] =>
      violationsOf(
        syntheticRun('applied-everywhere', invariant, [
          createdCount,
          { atMs: faultMs, fault: 'started' },
          { atMs: 20_000, fault: 'ended' },
        ]),
      ).map(item => item.atMs)
    expect(nodesAt(4_999)).toEqual([24_000, 24_000])
    expect(nodesAt(5_000)).toEqual([5_000, 5_000, 24_000, 24_000])
  })
})
