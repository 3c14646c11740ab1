// The fragment of an address that holds a set-up, such as `#mission=replicated-log&rules=reads-alone&faults=none`.
//
// `outage=ID` or `plan=`, with a plan's JSON in Base64, takes the place of `faults`. An outage without a mission stands
// for its whole set-up: as it happened, or with `cured`.

import { botSetupOfOutage, DEFAULT_BOT_SETUP } from '#shared/classroom/bot-setup.ts'
import type { BotSetup } from '#shared/classroom/bot-setup.ts'
import type { FaultPlan } from '#shared/chaos/plan.ts'
import { findOutage } from '#shared/outages/index.ts'
import { readPlan } from '../../model/faults/read-plan.ts'
import { fromBase64Url, toBase64Url } from '../../storage/packed-fragment.ts'

const NAMED_FAULTS = ['mission', 'none', 'random'] as const

const packPlan = (plan: FaultPlan): string => toBase64Url(new TextEncoder().encode(JSON.stringify(plan)))

async function unpackPlan(packed: string): Promise<FaultPlan | null> {
  try {
    const result = await readPlan(new TextDecoder().decode(fromBase64Url(packed)))
    return result.ok ? result.plan : null
  } catch {
    return null
  }
}

/** Formats parameters as `readQuorum.1-writeQuorum.2`, whose marks an address leaves as they are. */
const formatChosen = (chosen: BotSetup['chosen'] = {}): string =>
  Object.entries(chosen)
    .map(entry => entry.join('.'))
    .join('-')

function parseChosen(text: string): BotSetup['chosen'] | null {
  if (!/^[a-z]+\.\d{1,6}(-[a-z]+\.\d{1,6})*$/i.test(text)) return null
  return Object.fromEntries(
    text
      .split('-')
      .map(entry => entry.split('.'))
      .map(([name = '', value]) => [name, Number(value)]),
  )
}

export function formatAddress({ missionId, rules, believer, faults, chosen, nodes, position }: BotSetup): string {
  const source = typeof faults === 'string' ? { faults } : 'plan' in faults ? { plan: packPlan(faults.plan) } : faults
  const fields = { mission: missionId, rules, believer, chosen: formatChosen(chosen) || undefined, nodes, position }
  const given = Object.entries({ ...fields, ...source }).flatMap(([name, value]) =>
    value === undefined ? [] : [[name, String(value)]],
  )
  return `#${new URLSearchParams(given)}`
}

/** A set-up that has not been checked against its mission, or a value that no mission has. */
export type ParsedAddress = { setup: BotSetup } | { field: 'faults' | 'plan' | 'chosen' | 'nodes'; value: string }

export async function parseAddress(fragment: string): Promise<ParsedAddress> {
  const given: { [name: string]: string | undefined } = Object.fromEntries(
    new URLSearchParams(fragment.replace(/^#/, '')),
  )
  const { mission, rules, believer, nodes, position, cured, ...sources } = given
  const outage = findOutage(sources['outage'] ?? '')
  if (outage !== undefined && mission === undefined)
    return { setup: botSetupOfOutage(outage, cured === undefined ? 'before' : 'cured') }
  const plan = sources['plan'] === undefined ? undefined : await unpackPlan(sources['plan'])
  if (plan === null) return { field: 'plan', value: '' }
  const name = sources['outage'] ?? sources['faults'] ?? 'mission'
  const faults = plan ? { plan } : outage ? { outage: outage.id } : NAMED_FAULTS.find(known => known === name)
  if (faults === undefined) return { field: 'faults', value: name }
  const chosen = sources['chosen'] === undefined ? undefined : parseChosen(sources['chosen'])
  if (chosen === null) return { field: 'chosen', value: sources['chosen'] ?? '' }
  if (nodes !== undefined && !/^\d{1,2}$/.test(nodes)) return { field: 'nodes', value: nodes }
  const missionId = mission ?? DEFAULT_BOT_SETUP.missionId
  return {
    setup: {
      missionId,
      rules,
      believer,
      faults,
      chosen,
      nodes: nodes === undefined ? undefined : Number(nodes),
      position,
    },
  }
}
