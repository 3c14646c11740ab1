import type { Command } from '@commander-js/extra-typings'
import { stepId } from '#shared/chaos/plan-runner.ts'
import { randomStepsForRound } from '#shared/chaos/random-plan.ts'
import { formatPlanError } from '#shared/describe/plan-errors.ts'
import { parsePlan } from '#shared/chaos/validate-plan.ts'
import { encodePlan, PLAN_FORMAT } from '#shared/chaos/plan.ts'
import type { FaultPlan } from '#shared/chaos/plan.ts'
import type { PlanStep } from '#shared/sim/model/plan.ts'
import { readPlanFile } from '../chaos.ts'
import { formatCount, formatTable, indented } from '../print.ts'
import { minutesOption, missionOption, nodesOption } from '../sim-options.ts'
import type { CommandDefinition, CommandResult } from '../definition.ts'
import { integerOption } from '../options.ts'
import type { OptionsOf } from '../options.ts'
import { UsageError, parseInteger } from '../usage.ts'
import { formatClock, formatSeconds } from '#shared/i18n/format.ts'
import { missions, missionOf } from '#shared/missions/index.ts'
import { faultTitle, labelledFaults, describeFault } from '#shared/describe/faults.ts'
import { faultRegistry } from '#shared/faults/index.ts'
import type { Json } from '#shared/sim/model/types.ts'
import type { Fault, FaultField } from '#shared/sim/model/fault.ts'
import { describeStep } from '#shared/describe/plan-steps.ts'
import { texts } from '#text/plan-steps'

const DESCRIPTION = `Validates a fault plan and prints it as a timeline. With --random, generates a
plan that you can edit and share: \`sim --chaos FILE\` plays it, and the
instructor view loads it.`

const HELP_NOTES = `
Exit status: 0 a valid plan, 2 bad arguments or an invalid plan.`

const declarePlan = (command: Command) =>
  command
    .description(DESCRIPTION)
    .argument('[file]', 'a plan, as this command or the instructor view saves it')
    .option('--json', 'the normalised plan instead of the timeline')
    .option('--faults', 'lists all faults with their parameters and limits')
    .optionsGroup('A random plan:')
    .addOption(
      integerOption(
        '--random <seed>',
        'the seed; all faults end within the first 60% of the round',
        0,
        Number.MAX_SAFE_INTEGER,
      ),
    )
    .addOption(missionOption('the mission whose fault limits apply'))
    .addOption(nodesOption())
    .addOption(minutesOption())
    .addHelpText('after', HELP_NOTES)

export const definePlan: CommandDefinition = (command, finish) =>
  declarePlan(command).action((file, options) => {
    const given = Object.keys(options).filter(name => command.getOptionValueSource(name) === 'cli')
    finish(runPlan(file, options, given))
  })

/** Describes the values that a fault parameter accepts. */
function describeField(field: FaultField): string {
  switch (field.type) {
    case 'nodes':
      return `a list of nodes or selectors${field.proper ? ', not all of the nodes' : ''}`
    case 'node':
      return 'a node or a selector'
    case 'integer':
      return (
        `a whole number from ${field.min} to ${field.max} ${field.unit}`.trimEnd() + `; default ${field.defaultValue}`
      )
    case 'choice':
      return `one of ${field.options.join(', ')}`
  }
}

function exampleValueOf(name: string, field: FaultField): Json {
  switch (field.type) {
    case 'nodes':
      return name === 'to' ? ['B'] : ['A']
    case 'node':
      return 'C'
    case 'integer':
      return field.defaultValue
    case 'choice':
      return field.options[0] ?? ''
  }
}

/** Describes a fault with its default parameters. */
function exampleOf(type: string, { fields }: Fault): string {
  const params = Object.fromEntries(Object.entries(fields).map(([name, field]) => [name, exampleValueOf(name, field)]))
  return describeFault(type, params)
}

/** Returns the output of `plan --faults`: every fault type with its effect, parameters and limits. */
export function formatFaultCatalogue(): string[] {
  const entries = Object.entries(faultRegistry).flatMap(([type, fault]) => [
    '',
    `${type}: ${faultTitle(type)}. ${exampleOf(type, fault)}`,
    ...indented(
      formatTable([
        ...Object.entries(fault.fields).map(([name, field]) => {
          const label = labelledFaults[type]?.formFields[name]?.label
          return [name, label === undefined ? describeField(field) : `${label}: ${describeField(field)}`]
        }),
        [
          'durationMs',
          `at most ${formatSeconds(fault.durationMsMax)} s${fault.canLastUntilHealed ? ', or null: until healed' : ''}`,
        ],
      ]),
    ),
  ])
  return [
    'A step of a plan names its fault in type, has these parameters in params, and lasts durationMs. Nodes are named A, B, C and so on, or by selectors:',
    ...indented(
      formatTable([...Object.entries(texts.targets), ['ID.FIELD', 'the nodes in that field of another step']]),
    ),
    ...entries,
  ]
}

/** Runs `plan`. `given` names the options that the user typed, as opposed to defaults. */
function runPlan(file: string | undefined, options: OptionsOf<typeof declarePlan>, given: string[]): CommandResult {
  if (options.faults === true) {
    if (file !== undefined || given.length > 1) throw new UsageError('--faults takes no file or other option.')
    return { lines: formatFaultCatalogue(), status: 0 }
  }
  if (options.random === undefined) {
    if (file === undefined) throw new UsageError('No plan given. Usage: netsplit plan FILE')
    for (const option of ['mission', 'nodes', 'minutes'] as const)
      if (given.includes(option))
        throw new UsageError(
          `--${option} is only for a random plan: netsplit plan --random SEED --${option} ${options[option]}`,
        )
    const plan = readPlanFile(file)
    return { lines: options.json === true ? [encodePlan(plan).trimEnd()] : formatTimeline(plan), status: 0 }
  }
  if (file !== undefined) throw new UsageError('--random generates a plan from a seed; no file is expected.')
  const mission = missionOf({ missionId: options.mission })
  const seed = options.random
  const nodes =
    options.nodes === undefined
      ? mission.setup.nodes.defaultCount
      : parseInteger('nodes', options.nodes, mission.setup.nodes.min, mission.setup.nodes.max)
  const durationMs = options.minutes * 60_000
  const plan: FaultPlan = {
    format: PLAN_FORMAT,
    title: `Random faults ${seed}`,
    missionId: mission.id,
    seed,
    steps: randomStepsForRound(mission, seed, nodes, durationMs),
  }
  const text = encodePlan(plan)
  const read = parsePlan(missions, text, { mission, nodes })
  if (!read.ok)
    throw new UsageError(`This random plan is too long for a file: ${formatPlanError(read.error)} Use fewer minutes.`)
  return { lines: [text.trimEnd()], status: 0 }
}

/** Formats a plan as a table with each step's start time, duration and effect. */
function formatTimeline({ title, missionId, seed, steps }: FaultPlan): string[] {
  const rows = steps
    .map((step, index) => ({ step, index }))
    .toSorted((a, b) => a.step.atMs - b.step.atMs)
    .map(({ step, index }) => [
      formatClock(step.atMs),
      stepId(step, index),
      formatStepDuration(step),
      describeStep(step, steps, missions[missionId ?? ''] ?? null),
    ])
  return [
    `${title} (${missionId ?? 'any mission'}), ${formatCount(steps.length, 'step')}, ${seed === null ? 'a new seed in each round' : `seed ${seed}`}`,
    ...(rows.length === 0 ? [] : ['', ...formatTable([['at', 'step', 'lasts', ''], ...rows])]),
  ]
}

const formatStepDuration = (step: PlanStep): string =>
  step.do === 'halt' ? '-' : step.durationMs === null ? 'until healed' : `${formatSeconds(step.durationMs)} s`
