import { faults } from '#shared/faults/index.ts'
import { stepId } from '#shared/chaos/plan-runner.ts'
import { randomStepsForRound } from '#shared/chaos/random-plan.ts'
import { formatPlanError } from '#shared/describe/plan-errors.ts'
import { parsePlan } from '#shared/chaos/validate-plan.ts'
import { encodePlan, PLAN_FORMAT } from '#shared/chaos/plan.ts'
import type { FaultPlan } from '#shared/chaos/plan.ts'
import { describeCondition, describeStep } from '#shared/describe/plans.ts'
import { missions } from '#shared/missions/index.ts'
import type { PlanStep } from '#shared/sim/model/plan.ts'
import { formatFaultCatalogue } from '../fault-catalogue.ts'
import { readPlanFile } from '../chaos.ts'
import { formatCount, formatTable } from '../print.ts'
import { MINUTES_MAX, findMission } from '../sim-request.ts'
import { parseOptions, UsageError, parseInteger } from '../usage.ts'
import { formatClock, formatSeconds } from '#shared/i18n/format.ts'

const planHelp = `netsplit plan FILE [--json]
netsplit plan --random SEED [options] > FILE
netsplit plan --faults

The first form validates a fault plan and prints it as a timeline. The second generates a random plan that you can edit and share:
\`sim --chaos FILE\` plays it, and the instructor view loads it. The third lists all faults with their parameters and limits.

  FILE             a plan, as this command or the instructor view saves it
  --json           the normalised plan instead of the timeline
  --random SEED    the seed of a random plan: all faults end within the first 60% of the round
  --mission ID     the mission whose fault limits apply: ${Object.keys(missions).join(', ')} (election)
  --nodes N        the cluster size (the mission's default)
  --minutes N      simulated length of the round, 1 to ${MINUTES_MAX} (5)

Exit status: 0 a valid plan, 2 bad arguments or an invalid plan.`

/** Runs `plan` and returns the lines for stdout. */
export function runPlan(args: readonly string[]): { lines: string[]; status: 0 } {
  const { values, positionals } = parseOptions(
    args,
    {
      json: { type: 'boolean' },
      random: { type: 'string' },
      mission: { type: 'string' },
      nodes: { type: 'string' },
      minutes: { type: 'string' },
      faults: { type: 'boolean' },
      help: { type: 'boolean', short: 'h' },
    },
    1,
  )
  if (values.help === true) return { lines: [planHelp], status: 0 }
  const [file] = positionals
  if (values.faults === true) {
    if (file !== undefined || Object.keys(values).length > 1)
      throw new UsageError('--faults takes no file or other option.')
    return { lines: formatFaultCatalogue(faults), status: 0 }
  }
  if (values.random === undefined) {
    if (file === undefined) throw new UsageError('No plan given. Usage: netsplit plan FILE')
    for (const option of ['mission', 'nodes', 'minutes'] as const)
      if (values[option] !== undefined)
        throw new UsageError(
          `--${option} is only for a random plan: netsplit plan --random SEED --${option} ${values[option]}`,
        )
    const plan = readPlanFile(file)
    return { lines: values.json === true ? [encodePlan(plan).trimEnd()] : formatTimeline(plan), status: 0 }
  }
  if (file !== undefined) throw new UsageError('--random generates a plan from a seed; no file is expected.')
  const mission = findMission(values.mission)
  const seed = parseInteger('random', values.random, 0, Number.MAX_SAFE_INTEGER)
  const nodes =
    values.nodes === undefined
      ? mission.setup.nodes.defaultCount
      : parseInteger('nodes', values.nodes, mission.setup.nodes.min, mission.setup.nodes.max)
  const durationMs = parseInteger('minutes', values.minutes ?? '5', 1, MINUTES_MAX) * 60_000
  const plan: FaultPlan = {
    format: PLAN_FORMAT,
    title: `Random faults ${seed}`,
    missionId: mission.id,
    seed,
    steps: randomStepsForRound(mission, seed, nodes, durationMs),
  }
  const text = encodePlan(plan)
  const read = parsePlan(text, { mission, nodes })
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
      describeStep(step) + (step.when !== undefined ? ` Waits: ${describeCondition(step.when)}.` : ''),
    ])
  return [
    `${title} (${missionId ?? 'any mission'}), ${formatCount(steps.length, 'step')}, ${seed === null ? 'a new seed in each round' : `seed ${seed}`}`,
    ...(rows.length === 0 ? [] : ['', ...formatTable([['at', 'step', 'lasts', ''], ...rows])]),
  ]
}

const formatStepDuration = (step: PlanStep): string =>
  step.do === 'halt' ? '-' : step.durationMs === null ? 'until healed' : `${formatSeconds(step.durationMs)} s`
