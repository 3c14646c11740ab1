import { resolveSelectors } from '#shared/chaos/selectors.ts'
import { describeFaultRefusal } from '#shared/describe/faults.ts'
import type { Fault, FaultField, FaultParams, FaultRegistry } from '#shared/sim/model/fault.ts'
import { nodeIds } from '#shared/sim/create-world.ts'
import { drawBetween } from '#shared/sim/engine/random.ts'
import { computeFaultScope, validateFaultParams } from '#shared/sim/validate-fault.ts'
import type { Json, NodeId } from '#shared/sim/model/types.ts'
import { createHarness } from '../sim/probe.ts'
import { linksWhere } from './definitions/definition.ts'
import type { FaultDefinition, FaultScope } from './definitions/definition.ts'
import { exampleParamsOf } from './examples.ts'
import { ensure, ensureEqual } from './statistics.ts'
import {
  ensureBaseLatency,
  ensureNothingLeft,
  endTimeOf,
  outcomesByLink,
  FROM_MS,
  NODES,
  runTraffic,
} from './traffic.ts'
import type { FaultInjection } from './traffic.ts'

/**
 * The contract of every fault: it affects exactly the nodes and links that it declares, leaves no effect once it has
 * ended, and refuses invalid parameters with an error message.
 */

export const IDS = nodeIds(NODES)
const DEFAULT_DURATION_MS = 20_000
const durationOf = (definition: FaultDefinition): number => definition.durationMs ?? DEFAULT_DURATION_MS
const injectionOf = (type: string, definition: FaultDefinition, ending: FaultInjection['ending']): FaultInjection => ({
  type,
  params: definition.sample,
  durationMs: durationOf(definition),
  ending,
})

function faultOf(registry: FaultRegistry, type: string): Fault {
  const fault = registry[type]
  if (fault === undefined) throw new Error(`there is no fault ${type}`)
  return fault
}

/** Returns the fault's sample parameters, and each example resolved for every cluster size and every leader. */
function examples(
  type: string,
  fault: Fault,
  { sample }: FaultDefinition,
): { params: FaultParams; ids: readonly NodeId[] }[] {
  const selectorContext = (ids: readonly NodeId[], leader: NodeId) => ({
    ids,
    leader,
    pick: (what: string, min: number, max: number) => drawBetween(ids.indexOf(leader), what, ids.length, 0, min, max),
  })
  return [
    { params: sample, ids: IDS },
    ...[3, 4, 5, 6, 7, 8, 9].flatMap(nodes => {
      const ids = nodeIds(nodes)
      return ids.flatMap(leader =>
        exampleParamsOf(type).map(params => ({
          params: resolveSelectors(fault, params, selectorContext(ids, leader)),
          ids,
        })),
      )
    }),
  ]
}

/** Checks that the examples are valid in every cluster of four or more nodes, and that the declared scope is right. */
export function ensureScope(registry: FaultRegistry, type: string, definition: FaultDefinition): void {
  const fault = faultOf(registry, type)
  for (const { params, ids } of examples(type, fault, definition)) {
    const refusal = validateFaultParams(fault, params, ids)
    ensure(
      refusal === null || ids.length < 4,
      `${JSON.stringify(params)} for ${ids.length} nodes: ${JSON.stringify(refusal)}`,
    )
    if (refusal === null)
      ensureEqual(
        computeFaultScope(fault, params, ids),
        definition.scope(params, ids),
        `whom ${type} touches with ${JSON.stringify(params)}`,
      )
  }
}

/** Returns the directed links on which the fault is observable: its own, and those to or from its nodes. */
const affectedLinks = ({ nodes, links }: FaultScope, isClockFault: boolean): string[] =>
  [
    ...new Set(
      [
        ...links,
        ...(isClockFault ? [] : linksWhere(IDS, (from, to) => nodes.includes(from) || nodes.includes(to)).links),
      ].map(([from, to]) => `${from}>${to}`),
    ),
  ].toSorted()

/** Compares runs with and without the fault. They must differ on every link and node in its scope, and on no other. */
export function ensureEffects(registry: FaultRegistry, type: string, definition: FaultDefinition): void {
  const isClockFault = faultOf(registry, type).clock !== undefined
  const touched = definition.scope(definition.sample, IDS)
  const midMs = FROM_MS + durationOf(definition) / 2 + 300
  const untilMs = FROM_MS + durationOf(definition) + 4_000
  const clocks: number[] = []
  const baseline = runTraffic(registry, null, untilMs, {
    atMs: midMs,
    run: sim => clocks.push(...IDS.map((_, seat) => sim.self(seat).clockMs)),
  })
  const faulty = runTraffic(registry, injectionOf(type, definition, 'time'), untilMs, {
    atMs: midMs,
    run: sim => {
      const affected = sim.world.nodes.filter(
        ({ isUp, pausedAtMs, processingMs }, seat) =>
          !isUp || pausedAtMs !== null || processingMs > 0 || sim.self(seat).clockMs !== clocks[seat],
      )
      ensureEqual(
        affected.map(node => node.self.id),
        touched.nodes,
        `nodes on which ${type} shows`,
      )
    },
  })
  const [without, withIt] = [outcomesByLink(baseline), outcomesByLink(faulty)]
  ensureEqual(
    [...without.keys()].filter(link => without.get(link) !== withIt.get(link)).toSorted(),
    affectedLinks(touched, isClockFault),
    `links on which ${type} shows`,
  )
}

/** Checks that however the fault ends, no effect remains and later messages have their base latency. */
export function ensureRecovery(registry: FaultRegistry, type: string, definition: FaultDefinition): void {
  for (const ending of ['time', 'heal', 'halt'] as const) {
    const injection = injectionOf(type, definition, ending)
    const harness = runTraffic(registry, injection, endTimeOf(injection) + 12_000, {
      atMs: endTimeOf(injection),
      run: ensureNothingLeft,
    })
    ensureNothingLeft(harness.sim)
    ensureBaseLatency(harness, endTimeOf(injection))
  }
}

/** Returns the recovery checks for a run in which the fault is still active, to test that they can fail. */
export function recoveryChecksMidFault(
  registry: FaultRegistry,
  type: string,
  definition: FaultDefinition,
): { nothingLeft(): void; base(): void } {
  const injection = injectionOf(type, definition, 'time')
  const midFault = runTraffic(registry, injection, FROM_MS + durationOf(definition) - 100)
  return { nothingLeft: () => ensureNothingLeft(midFault.sim), base: () => ensureBaseLatency(midFault, FROM_MS) }
}

/** Checks that healing or halting the fault halfway does not change the earlier facts. */
export function ensurePastUnchanged(registry: FaultRegistry, type: string, definition: FaultDefinition): void {
  const whole = runTraffic(registry, injectionOf(type, definition, 'time'), FROM_MS + durationOf(definition)).facts
  for (const ending of ['heal', 'halt'] as const) {
    const { facts } = runTraffic(registry, injectionOf(type, definition, ending), FROM_MS + durationOf(definition))
    const end = facts.findIndex(fact => fact.kind === 'fault-ended')
    ensure(facts[end]?.atMs === endTimeOf(injectionOf(type, definition, ending)), 'it ends when it is told to')
    ensureEqual(facts.slice(0, end), whole.slice(0, end), `what happened before the ${ending}`)
  }
}

/** Returns values that the field must reject. */
function invalidValuesFor(field: FaultField): Json[] {
  switch (field.type) {
    case 'nodes':
      return [[], 'A', ['Z'], ['A', 'A'], null, ...(field.proper ? [IDS] : [])]
    case 'node':
      return ['Z', '', ['A'], null]
    case 'integer':
      return [field.min - 1, field.max + 1, field.min + 0.5, String(field.min), null]
    case 'choice':
      return ['', 'something else', 0, null]
  }
}

/** Checks that each invalid parameter or duration is refused with a sentence and has no effect. */
export function ensureRefuses(registry: FaultRegistry, type: string, { sample }: FaultDefinition): void {
  const fault = faultOf(registry, type)
  const { defaultDurationMs, durationMsMax } = fault
  const params: Json[] = [null, [], 'all', { ...sample, more: 1 }]
  for (const [name, field] of Object.entries(fault.fields)) {
    params.push(
      Object.fromEntries(Object.entries(sample).filter(([other]) => other !== name)),
      ...invalidValuesFor(field).map(value => ({ ...sample, [name]: value })),
    )
  }
  const durations = [0, -1, 0.5, durationMsMax + 1, ...(fault.canLastUntilHealed ? [] : [null])]
  for (const [value, durationMs] of [
    ...params.map(subject => [subject, defaultDurationMs] as const),
    ...durations.map(ms => [sample as Json, ms] as const),
  ]) {
    const subject = createHarness({ registry, nodes: NODES })
    subject.fault(100, 'f', type, value, durationMs)
    const description = `${type} with ${JSON.stringify(value)} for ${durationMs} ms`
    ensureEqual(
      subject.facts.map(fact => fact.kind),
      ['fault-refused'],
      description,
    )
    const errorTexts = subject.factsOfKind('fault-refused').map(({ reason }) => describeFaultRefusal(reason))
    ensure(
      /^[A-Za-z].* .*\.$/.test(errorTexts.join()) && !/\(.*\)/.test(errorTexts.join()),
      `${description} is refused in a sentence`,
    )
    ensureEqual(subject.sim.world.faults, [], `${description} does not act`)
  }
  for (const durationMs of [1, defaultDurationMs, durationMsMax, ...(fault.canLastUntilHealed ? [null] : [])]) {
    const subject = createHarness({ registry, nodes: NODES })
    subject.fault(100, 'f', type, sample, durationMs)
    ensureEqual(subject.factsOfKind('fault-started').length, 1, `${type} for ${durationMs} ms is not refused`)
  }
}

/** Returns mutants of a fault that affect one link or node fewer, or one more, than its sample does. */
export function scopeMutants({ scope, sample }: FaultDefinition): { [wrong: string]: (fault: Fault) => Fault } {
  const { nodes, links } = scope(sample, IDS)
  const [lessFrom, lessTo] = links[0] ?? ['', '']
  const free = linksWhere(IDS, (from, to) => !links.some(([a, b]) => a === from && b === to)).links[0] ?? ['', '']
  const spared = IDS.find(id => !nodes.includes(id)) ?? ''
  /** Creates a mutant that has the effect on `target` that the fault has on `model`, or none if `model` is null. */
  const redirectEffect =
    (target: readonly string[], model: readonly string[] | null) =>
    (fault: Fault): Fault => ({
      ...fault,
      ...(fault.link === undefined
        ? {}
        : {
            link: (params, from, to, context) =>
              `${from}>${to}` !== target.join('>')
                ? (fault.link?.(params, from, to, context) ?? null)
                : model === null
                  ? null
                  : (fault.link?.(params, model[0] ?? '', model[1] ?? '', context) ?? null),
          }),
      ...(fault.node === undefined
        ? {}
        : {
            node: (params, node, context) =>
              node !== target[0]
                ? (fault.node?.(params, node, context) ?? null)
                : model === null
                  ? null
                  : (fault.node?.(params, model[0] ?? '', context) ?? null),
          }),
      ...(fault.clock === undefined
        ? {}
        : {
            clock: (params, node, context) =>
              node !== target[0]
                ? (fault.clock?.(params, node, context) ?? null)
                : model === null
                  ? null
                  : (fault.clock?.(params, model[0] ?? '', context) ?? null),
          }),
    })
  return links.length > 0
    ? {
        'one link less': redirectEffect([lessFrom, lessTo], null),
        'one link more': redirectEffect(free, [lessFrom, lessTo]),
      }
    : {
        'one node less': redirectEffect([nodes[0] ?? ''], null),
        'one node more': redirectEffect([spared], [nodes[0] ?? '']),
      }
}
