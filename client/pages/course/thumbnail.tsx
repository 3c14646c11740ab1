// The pictures of the course page. They run the simulation, so the page loads them after it has appeared.

import { useMemo } from 'preact/hooks'
import type { Challenge } from '#shared/challenges/challenge.ts'
import { drawAttack } from '#shared/puzzles/picture.ts'
import type { Puzzle } from '#shared/puzzles/puzzle.ts'
import { soloOptionsOfStage } from '#shared/recording/solo-round.ts'
import { NODE_IDS } from '#shared/sim/model/types.ts'
import { wholeOf } from '#shared/sim/model/view/sequence.ts'
import { SampleBoard } from '../../components/mission-stage/sample-board.tsx'
import { useGame } from '../../components/puzzle/use-game.ts'
import { SequenceDrawing } from '../../components/sequence/drawing.tsx'
import '../../components/sequence/figure.css'
import { getMissionIfLoaded } from '../../loader/missions.ts'
import { formatObjective } from '../../model/cluster/format-metric.ts'
import type { CourseItem } from '../../model/course/items.ts'
import { layoutOverview } from '../../model/sequence/layout.ts'

const DIAGRAM_SIZE = { width: 420, height: 240 }

function UnsolvedDiagram({ puzzle }: { puzzle: Puzzle }) {
  const game = useGame(puzzle)
  return useMemo(() => {
    if (game === null) return null
    const { diagram } = drawAttack(game, [])
    const view = wholeOf(diagram)
    return <SequenceDrawing layout={layoutOverview(diagram, DIAGRAM_SIZE)} view={view} ownNode={null} />
  }, [game])
}

/** Draws the two objectives of a challenge, each as a scale on which the allowed side is filled. */
function GoalScales({ challenge }: { challenge: Challenge }) {
  return (
    <div class="course-goals">
      {challenge.goal.map(metric => (
        <p class={'atLeast' in metric.objective ? 'is-minimum' : undefined}>
          <b>{metric.title}</b>
          <i />
          <span>{formatObjective(metric)}</span>
        </p>
      ))}
    </div>
  )
}

/** Shows what an item looks like, or nothing until its mission has loaded. */
export function Thumbnail({ item, challenge }: { item: CourseItem; challenge: Challenge | null }) {
  if ('puzzle' in item) return <UnsolvedDiagram puzzle={item.puzzle} />
  const mission = getMissionIfLoaded(item.topicId)
  if (mission === null) return null
  if (item.kind === 'challenge') return challenge && <GoalScales challenge={challenge} />
  const { seat, role } = soloOptionsOfStage(mission, item.stage, item.position)
  return <SampleBoard mission={mission} ownNode={NODE_IDS[seat] ?? 'A'} role={role} />
}
