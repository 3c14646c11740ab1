import { meetsObjective } from '#shared/analysis/mission-metrics.ts'
import { isRoundTooShort } from '#shared/classroom/stored-results.ts'
import type { ClusterResult } from '#shared/classroom/stored-results.ts'
import { groupBy } from '#shared/util/group-by.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { texts as projectorTexts } from '#text/projector'
import { texts } from '#text/stages'
import { formatBound, GoalValue, listGoalRows } from '../../components/mission-stage/challenge-goal.tsx'
import { isLargeClass } from './layout.ts'
import { Screen } from './screen.tsx'

const EXAMPLES_MAX = 5

/** Returns one cluster for each of the most common sets of conditions met. One that met the goal comes first. */
export function chooseExamples(clusters: readonly ClusterResult[]): ClusterResult[] {
  const groups = groupBy(clusters, ({ challenge }) =>
    JSON.stringify([challenge?.objectives.map(({ isMet }) => isMet), challenge?.violations === 0]),
  )
  const isMet = ([first]: readonly ClusterResult[]): number => Number(first?.challenge?.isMet === true)
  return [...groups.values()]
    .toSorted((a, b) => isMet(b) - isMet(a) || b.length - a.length)
    .slice(0, EXAMPLES_MAX)
    .flatMap(group => group.slice(0, 1))
}

/** Counts the clusters that met each condition, in the order of `listGoalRows`. */
function countMetConditions(mission: Mission, clusters: readonly ClusterResult[]): number[] {
  const verdicts = clusters.map(({ challenge }) =>
    listGoalRows(mission, challenge).map(row => meetsObjective(row, row.value)),
  )
  return listGoalRows(mission).map((_, index) => verdicts.filter(met => met[index] === true).length)
}

interface ChallengeResultsProps {
  mission: Mission
  clusters: readonly ClusterResult[]
  isUncounted?: boolean | undefined
}

/** Takes the place of the chart after a challenge: each cluster's outcome, or a large class's counts and examples. */
export function ChallengeResults({ mission, clusters, isUncounted }: ChallengeResultsProps) {
  const metCount = clusters.filter(({ challenge }) => challenge?.isMet === true).length
  const named = isLargeClass(clusters) ? chooseExamples(clusters) : clusters
  return (
    <Screen
      class="projector-challenge"
      title={
        isRoundTooShort(clusters)
          ? projectorTexts.challenge.tooShort
          : texts.clustersMet({ count: metCount, total: clusters.length })
      }
      subtitle={isUncounted ? projectorTexts.uncounted : mission.stages.challenge.title}
      footer={<h2>{texts.question}</h2>}
    >
      <table style={{ '--rows': named.length + 2 }}>
        <thead>
          <tr>
            <td />
            {listGoalRows(mission).map(row => (
              <th key={row.title} scope="col">
                {row.title} <small>{formatBound(row)}</small>
              </th>
            ))}
            <th scope="col">{texts.goal}</th>
          </tr>
        </thead>
        <tbody>
          {isLargeClass(clusters) && (
            <>
              <tr class="projector-challenge-totals">
                <th scope="row">{projectorTexts.challenge.metBy}</th>
                {[...countMetConditions(mission, clusters), metCount].map((count, index) => (
                  <td key={index}>{projectorTexts.challenge.countOf({ count, total: clusters.length })}</td>
                ))}
              </tr>
              <tr>
                <td colSpan={listGoalRows(mission).length + 2}>{projectorTexts.challenge.examples}</td>
              </tr>
            </>
          )}
          {named.map(({ name, challenge }) => (
            <tr key={name}>
              <th scope="row">{name}</th>
              {listGoalRows(mission, challenge).map(row => (
                <td key={row.title}>
                  <GoalValue row={row} />
                </td>
              ))}
              <td>{challenge?.isMet === true ? <b>{texts.met}</b> : texts.missed}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </Screen>
  )
}
