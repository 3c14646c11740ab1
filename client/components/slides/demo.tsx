import { useMemo } from 'preact/hooks'
import { missionNow } from '../../localized/missions.ts'
import { demoScenes } from '../../model/cluster/demo.ts'
import { Stage } from '../stage/stage.tsx'

/** Shows the true state of a cluster of bots. Simulated time equals the time that the slide has been visible. */
export function DemoStage({ missionId, forMs }: { missionId: string; forMs(): number }) {
  const mission = missionNow(missionId)
  const sceneAt = useMemo(() => (mission === null ? null : demoScenes(mission)), [mission])
  return sceneAt && <Stage theme="light" scene={() => sceneAt(forMs())} />
}
