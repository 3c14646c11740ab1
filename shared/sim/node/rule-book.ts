import { nodeAt } from '../engine/context.ts'
import { assert, unreachable } from '../model/assert.ts'
import type { RuleIndex, Run } from '../model/run.ts'
import type { Rule, Mission } from '../model/scenario.ts'
import type { NodeEvent } from '../model/types.ts'
import type { NodeWorld } from '../model/world.ts'

/** Returns the ids of the rules that run automatically at this node, given its player, help level and misconception. */
export function activeRuleIds(run: Run, node: NodeWorld): readonly string[] {
  const { rules, levels, misconceptions } = run.mission
  const misconception = node.misconception === null ? null : misconceptions[node.misconception]
  const all = new Set([...Object.keys(rules), ...Object.keys(misconception?.replaces ?? {})])
  const enabled = node.playedBy === 'bot' ? [...all] : levels[node.level]
  return enabled.filter(id => misconception?.replaces[id] !== null)
}

interface RuleEntry {
  id: string
  rule: Rule<never>
}

function buildRuleIndex(run: Run, node: NodeWorld): RuleIndex {
  const { rules, misconceptions } = run.mission
  const replaced = node.misconception === null ? {} : (misconceptions[node.misconception]?.replaces ?? {})
  const index = {
    message: new Map<string, RuleEntry[]>(),
    alarm: new Map<string, RuleEntry[]>(),
    request: [] as RuleEntry[],
    start: [] as RuleEntry[],
  }
  for (const id of activeRuleIds(run, node)) {
    const rule = (Object.hasOwn(replaced, id) ? replaced[id] : rules[id]) as Rule<never> | undefined
    assert(rule !== undefined, `no rule ${id} in mission ${run.mission.id}`)
    for (const trigger of rule.on) {
      if (trigger === 'request' || trigger === 'start') {
        index[trigger].push({ id, rule })
        continue
      }
      const [eventKind, name] = trigger.split(' ') as ['message' | 'alarm', string]
      index[eventKind].set(name, [...(index[eventKind].get(name) ?? []), { id, rule }])
    }
  }
  return index
}

/** A cache of rule indexes by mission, player or level, and misconception. It speeds up searches over many runs. */
const ruleIndexCache = new WeakMap<Mission, Map<string, RuleIndex>>()

function getRuleIndex(run: Run, node: NodeWorld): RuleIndex {
  const cached = ruleIndexCache.get(run.mission) ?? new Map<string, RuleIndex>()
  ruleIndexCache.set(run.mission, cached)
  const key = `${node.playedBy === 'bot' ? 'bot' : node.level} ${node.misconception ?? ''}`
  const index = cached.get(key) ?? buildRuleIndex(run, node)
  cached.set(key, index)
  return index
}

/** Returns a seat's rules by trigger. Cached until the seat's level, misconception or player changes. */
export function rulesAt(run: Run, seat: number): RuleIndex {
  return (run.rules[seat] ??= getRuleIndex(run, nodeAt(run, seat)))
}

export function rulesTriggeredBy(index: RuleIndex, event: NodeEvent): readonly RuleEntry[] | undefined {
  switch (event.on) {
    case 'message':
      return index.message.get(event.letter.body.kind)
    case 'alarm':
      return index.alarm.get(event.name)
    case 'request':
      return index.request
    case 'start':
      return index.start
    default:
      return unreachable(event)
  }
}
