import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { runAndSummarize } from '#server/cli/swarm/tally.ts'
import { extractMoves, replayAttemptInSteps } from '#shared/lesson/homework/play.ts'
import { homeworkRoundOf } from '#shared/lesson/homework/round.ts'
import { computeRoundMetrics } from '#shared/lesson/term/round-metrics.ts'
import { encodeRecording } from '#shared/recording/format.ts'
import { recordHeadlessRound } from '#shared/recording/play-headless.ts'
import type { HeadlessOptions } from '#shared/recording/play-headless.ts'
import { runToCompletion } from '#shared/recording/run-to-completion.ts'
import { metricGroups } from '#shared/review/report/metric-rows.ts'
import { buildReport } from '#shared/review/report/index.ts'
import { verdictOf } from '#shared/sim/model/results.ts'
import { texts as reportText } from '#text/report-metrics'
import { missionOf } from '#shared/missions/index.ts'
import { temporaryFolder } from '../../../helpers/cleanup.ts'
import type { DecisionCardRoundOptions } from '../../missions/card-students.ts'
import { playDecisionCards, scoreDecisionCards } from '../../missions/card-students.ts'
import { netsplit } from '../../../server/cli/run.ts'
import { replay } from '../../../helpers/recordings.ts'

const mission = missionOf({ missionId: 'quorum-store' })

test(
  'a round has the same result live, in its report, on the command line, in the term table and as homework',
  { tags: 'slow' },
  async () => {
    const options: DecisionCardRoundOptions = { seed: 2, homework: {}, blindStrategy: keys => keys }
    const recording = playDecisionCards(mission, options)
    const live = scoreDecisionCards(mission, options).result()
    expect(Math.min(live.safety.violations, live.moves.wrong, live.availability.served)).toBeGreaterThan(0)

    const report = buildReport(replay(recording), mission)
    expect(report.result).toEqual(live)
    expect(report.metrics.clients).toMatchObject({
      answered: live.availability.served,
      ended: live.availability.ended,
    })
    const lines = metricGroups(report).flatMap(group => group.lines)
    const { answered, ended, causes, unsafe, rightMoves, wrongMoves, lateMoves } = reportText.lines
    expect(
      [answered, ended, causes, unsafe, rightMoves, wrongMoves, lateMoves].map(
        label => lines.find(line => line.label === label)?.value,
      ),
    ).toEqual([
      live.availability.served,
      live.availability.ended,
      live.safety.causes,
      live.safety.violations,
      live.moves.right,
      live.moves.wrong,
      live.moves.late,
    ])

    const folder = temporaryFolder()
    const file = join(folder, 'round.jsonl')
    writeFileSync(file, encodeRecording(recording))
    expect(JSON.parse((await netsplit(['replay', file, '--json'])).out)).toMatchObject({
      result: live,
      incidents: report.incidents,
    })

    expect(computeRoundMetrics(mission, encodeRecording(recording))?.result).toEqual(live)
    const moves = extractMoves(mission, recording)
    const round = homeworkRoundOf(mission, { level: 'L2', nodes: 5 }, options.seed)
    expect(runToCompletion(replayAttemptInSteps(mission, round, moves))).toMatchObject({ outcome: { result: live } })
  },
)

test(
  'a round of bots has the same result in `sim`, in a run of many seeds and in its report',
  { tags: 'slow' },
  async () => {
    const verdicts = new Set<string | null>()
    for (const rules of ['good', ...Object.keys(mission.protocol.misconceptions).slice(0, 3)]) {
      const options: HeadlessOptions = { seed: 1, nodes: 5, durationMs: 300_000, rules, chaos: 'default' }
      const { result } = buildReport(replay(recordHeadlessRound(mission, options)), mission)
      const { out } = await netsplit(['sim', '--mission', mission.id, '--rules', rules, '--json'])
      expect(JSON.parse(out)).toHaveProperty('result', result)
      expect(runAndSummarize(mission, options).availability).toEqual(result?.availability)
      verdicts.add(result && verdictOf(result))
    }
    expect(verdicts).toEqual(new Set(['safe', 'violated']))
  },
)
