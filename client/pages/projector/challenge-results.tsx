import type { ClusterResult } from '#shared/classroom/stored-results.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { texts } from '#text/stages'
import { formatBound, GoalValue, listGoalRows } from '../../components/mission-stage/challenge-goal.tsx'
import { Screen } from './screen.tsx'

/** Takes the place of the chart after a challenge: each cluster's outcome against the goal. */
export function ChallengeResults({ mission, clusters }: { mission: Mission; clusters: readonly ClusterResult[] }) {
  const metCount = clusters.filter(({ challenge }) => challenge?.isMet === true).length
  return (
    <Screen
      class="projector-challenge"
      title={texts.clustersMet({ count: metCount, total: clusters.length })}
      subtitle={mission.stages.challenge.title}
      footer={<h2>{texts.question}</h2>}
    >
      <table style={{ '--rows': clusters.length + 2 }}>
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
          {clusters.map(({ name, challenge }) => (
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
