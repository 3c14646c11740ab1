// Computes what a corpus pins: facts, cards, verdicts and scores, but no wording. The recorder stores these outcomes,
// and the tests compute them again. When the code beneath changes, adapt these functions and not their results.

import type { NodeDecision } from '#shared/analysis/decisions/decision.ts'
import { computeResultInSteps } from '#shared/analysis/round-result.ts'
import { versionOf } from '#shared/challenges/challenge.ts'
import type { Challenge } from '#shared/challenges/challenge.ts'
import { runChallengeInSteps } from '#shared/challenges/run.ts'
import type { Exercise } from '#shared/classroom/exercises.ts'
import { codedKindsOf } from '#shared/lesson/homework/code/coded-actions.ts'
import { gameVersionOf, parseSiteLink } from '#shared/lesson/homework/site-link.ts'
import { missionOf } from '#shared/missions/index.ts'
import { checkAttack } from '#shared/puzzles/run.ts'
import { runToCompletion } from '#shared/recording/run-to-completion.ts'
import { fail } from '#shared/sim/model/assert.ts'
import type { ChallengeSetting } from '#shared/sim/model/challenge.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { Mistake } from '#shared/sim/model/mistake.ts'
import { actionSpecOf } from '#shared/sim/model/wait.ts'
import { parseRecording, replay } from '../helpers/recordings.ts'
import { check } from '../shared/lesson/homework/solved.ts'
import { judgeOption } from '../shared/missions/card-students.ts'
import { gameWith } from '../shared/puzzles/games.ts'

/** Leaves a value as a file would hold it, without undefined fields. */
export const asJson = <T>(value: T): T => JSON.parse(JSON.stringify(value))

const formatVerdict = (mistake: Mistake | null): string => (mistake ? `${mistake.code} (${mistake.severity})` : 'right')

/** Formats a decision with its card. The verdict on each option pins those that nobody pressed. */
function formatDecision(mission: Mission, { atMs, kind, choice, mistake, isCounted, judged }: NodeDecision): string {
  const press = `${atMs} ${kind} ${choice}: ${formatVerdict(mistake)}${isCounted ? '' : ', not counted'}`
  if (!judged?.situation) return press
  const { self, situation } = judged
  const options = situation.options.map(option =>
    judgeOption({ mission, self, situation }, option)
      .map(other => `${other.answer.kind}: ${formatVerdict(other.mistake)}`)
      .join(', '),
  )
  return `${press}; card "${situation.key}" at "${situation.revision}" [${options.join(' | ')}]`
}

/** Replays the text of a recording, and scores it. */
export function outcomeOfRound(text: string) {
  const parsed = parseRecording(text)
  const { mission, recording, damage } = parsed.ok ? parsed : fail(parsed.error)
  const replayed = replay(recording, damage)
  const watcher = runToCompletion(computeResultInSteps(recording, mission, replayed.endMs))
  const stints = watcher.quality.stints()
  return asJson({
    damage: replayed.damage,
    digest: replayed.digest,
    isDigestOk: replayed.digestOk,
    factCount: replayed.facts.length,
    violations: replayed.violations.map(({ atMs, invariant, severity }) => `${atMs} ${invariant} (${severity})`),
    result: watcher.result(),
    students: watcher.quality.result().map(({ seat, node, decisions }) => ({
      node,
      score: watcher.studentScore(seat),
      answers: watcher.storedAnswers(seat),
      decisions: decisions.map(decision => formatDecision(mission, decision)),
    })),
    ...(stints.some(({ handover }) => handover !== null) && {
      stints: stints.map(stint => ({
        node: stint.node,
        handover: stint.handover,
        presence: stint.presence,
        score: watcher.scoreOf([stint]),
        decisions: stint.decisions.map(decision => formatDecision(mission, decision)),
      })),
    }),
  })
}

/** Checks a homework code, as the server does at a hand-in. */
export function outcomeOfCode(exercise: Exercise, code: string) {
  const checked = check(code, { exercise, mission: missionOf({ missionId: exercise.mission }) })
  if (!checked.ok) return checked.refusal
  const { name, pass, createdAtMs, sheets } = checked.solution
  return asJson({ name, pass, createdAtMs, sheets, digest: checked.outcome.digest, result: checked.outcome.result })
}

/** Returns a mission's actions in the order by which a homework code numbers them, also those that no code uses. */
export const codedActionsOf = (mission: Mission): string[] =>
  codedKindsOf(mission).map(kind => `${kind}(${Object.keys(actionSpecOf(mission, kind)!.fields).join(', ')})`)

/** Reads the address of homework on a static site. The site refuses one that is not `isCurrent`. */
export function outcomeOfSiteLink(link: string) {
  const { version, ...homework } = parseSiteLink(new URL(link).search) ?? fail('the link is unreadable')
  return asJson({
    ...homework,
    isCurrent: version === gameVersionOf(missionOf({ missionId: homework.exercise.mission })),
  })
}

/** Runs the attack that a browser or a link holds as the codes of its moves. */
export function outcomeOfAttack(puzzle: string, moves: readonly string[]) {
  const checked = checkAttack(gameWith(puzzle), moves)
  return checked.ok ? { isWon: checked.run.isWon, metAtMs: checked.run.metAtMs } : checked.error
}

/** Runs a setting. A page drops the stored attempts of another `version`. */
export const outcomeOfSetting = (challenge: Challenge, setting: ChallengeSetting) => ({
  version: versionOf(challenge),
  attempt: runToCompletion(runChallengeInSteps(challenge, setting)).attempt,
})
