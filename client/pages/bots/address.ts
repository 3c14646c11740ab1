// The fragment of an address that holds a set-up, such as `#mission=replicated-log&rules=reads-alone&faults=none`.

import { BOT_FAULTS } from '#shared/classroom/bot-setup.ts'
import type { BotSetup } from '#shared/classroom/bot-setup.ts'

export const DEFAULT_SETUP: BotSetup = { missionId: 'replicated-log', faults: 'mission' }

export function formatAddress({ missionId, rules, believer, faults, nodes, position }: BotSetup): string {
  const entries = Object.entries({ mission: missionId, rules, believer, faults, nodes, position })
  const given = entries.flatMap(([name, value]) => (value === undefined ? [] : [[name, String(value)]]))
  return `#${new URLSearchParams(given)}`
}

/** A set-up that has not been checked against its mission, or a value that no mission has. */
type ParsedAddress = { setup: BotSetup } | { field: 'faults' | 'nodes'; value: string }

export function parseAddress(fragment: string): ParsedAddress {
  const {
    mission,
    rules,
    believer,
    faults: source = 'mission',
    nodes,
    position,
  } = Object.fromEntries(new URLSearchParams(fragment.replace(/^#/, '')))
  const faults = BOT_FAULTS.find(known => known === source)
  if (faults === undefined) return { field: 'faults', value: source }
  if (nodes !== undefined && !/^\d{1,2}$/.test(nodes)) return { field: 'nodes', value: nodes }
  const missionId = mission ?? DEFAULT_SETUP.missionId
  return {
    setup: { missionId, rules, believer, faults, nodes: nodes === undefined ? undefined : Number(nodes), position },
  }
}
