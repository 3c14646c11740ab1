import { switchesOn } from '#shared/describe/parameters.ts'
import { topicHeading } from '#shared/lesson/topic-heading.ts'
import { withStartPosition } from '#shared/recording/play-headless.ts'
import type { HeadlessOptions } from '#shared/recording/play-headless.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { Level } from '#shared/sim/model/types.ts'
import { COMMAND, IS_WINDOWS } from '../infra/invocation.ts'
import { formatCount } from './print.ts'
import { SWITCH_FLAGS, switchNamesOf } from './switches.ts'

/** Maximum length of a round, in simulated minutes. */
export const MINUTES_MAX = 60

/** The parsed options of `sim`. */
export interface SimRequest {
  mission: Mission
  /** The options for running the first seed with the first rule set. */
  plan: HeadlessOptions
  /**
   * The names of all rule sets to run: `good` (the correct protocol) or the names of misconceptions (deliberately wrong
   * rules).
   */
  rules: readonly string[]
  level: Level
  seeds: number
  minutes: number
  /** The value of `--chaos`, as typed. */
  chaos: string
  jobs: number
  shouldShrink: boolean
  quiet: boolean
  /** The interval between progress lines if stderr is not a terminal. */
  progressMs: number
  json: boolean
  /**
   * Where to write the recording. If `file` is null, a multi-seed run generates a name and a single run writes nothing.
   */
  out: 'nowhere' | { file: string | null }
}

/**
 * Returns the options for running the first seed of a rule set. With `--rules all`, a misconception gets the start
 * position that it needs.
 */
export function headlessOptionsForRules({ mission, plan, rules: all }: SimRequest, rules: string): HeadlessOptions {
  return all.length > 1 ? withStartPosition(mission, { ...plan, rules }) : { ...plan, rules }
}

/** Returns the shell command that reproduces one round. */
export function reproductionCommand(request: SimRequest, seed: number, rules = request.plan.rules): string {
  const { mission, minutes, chaos } = request
  const plan = headlessOptionsForRules(request, rules)
  const switches = switchNamesOf(plan.parameters).map(name => ` ${SWITCH_FLAGS[name]}`)
  return `${COMMAND} sim --mission ${mission.id} --seed ${seed} --rules ${rules} --chaos ${quoteForShell(chaos)} --minutes ${minutes} --nodes ${plan.nodes} --level ${plan.level}${plan.stage === undefined ? '' : ` --stage ${plan.stage}`}${plan.isCooperative ? ' --cooperative' : ''}${plan.position === undefined ? '' : ` --position ${plan.position}`}${switches.join('')}`
}

/** Summarises the options in one line. */
export function summarizeSimRequest({ mission, plan, rules, minutes, level, seeds, chaos }: SimRequest): string {
  const switches = switchesOn(mission, plan.parameters).map(({ label }) => `, ${label}`)
  return `${topicHeading(mission.id).name} (${mission.id})${plan.position === undefined ? '' : ` from ${plan.position}`}, ${seeds === 1 ? `seed ${plan.seed}` : `seeds ${plan.seed} to ${plan.seed + seeds - 1}`}, ${plan.nodes} nodes, ${formatCount(minutes, 'minute')}, rules ${rules.length > 1 ? 'all' : plan.rules}, chaos ${chaos}, level ${level}${plan.stage === undefined ? '' : `, stage ${plan.stage}`}${plan.isCooperative ? ', cooperative' : ''}${switches.join('')}`
}

/**
 * Quotes a shell argument if necessary. Prefers double quotes, which every shell supports, and uses single quotes where
 * those are not enough. A leading dash gets a `./` prefix, so that a file name is not read as an option.
 */
export function quoteForShell(text: string, isWindows = IS_WINDOWS): string {
  const argument = text.startsWith('-') ? `./${text}` : text
  if (/^[\w./:+=-]+$/.test(argument)) return argument
  // Command Prompt has no single quotes, so they are only for what PowerShell would expand.
  if (isWindows) return /[$`]/.test(argument) ? `'${argument.replaceAll("'", "''")}'` : `"${argument}"`
  return /["$`!]|\\(?:\\|$)/.test(argument) ? `'${argument.replaceAll("'", String.raw`'\''`)}'` : `"${argument}"`
}

/** Returns a line that says where a recording was written and how to replay it. */
export function recordingLine(file: string): string {
  return `The recording is in ${file}. Watch it at /replay/, or: ${COMMAND} replay ${quoteForShell(file)}`
}
