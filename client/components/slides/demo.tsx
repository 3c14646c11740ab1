import { useMemo } from 'preact/hooks'
import { getMissionIfLoaded } from '../../loader/missions.ts'
import { createDemoPlayer } from '../../model/cluster/demo.ts'
import { Stage } from '../stage/stage.tsx'

/** Shows the true state of a cluster of bots. Simulated time equals the time that the slide has been visible. */
export function DemoStage({ missionId, elapsedMs }: { missionId: string; elapsedMs(): number }) {
  const mission = getMissionIfLoaded(missionId)
  const sceneAt = useMemo(() => (mission === null ? null : createDemoPlayer(mission)), [mission])
  return sceneAt && <Stage theme="light" scene={() => sceneAt(elapsedMs())} />
}
