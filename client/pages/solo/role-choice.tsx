import { Segmented } from '../../components/controls.tsx'
import type { SoloChoice } from '../../solo/solo-game.ts'
import { texts } from '../../texts/solo.ts'

type Chosen = Pick<SoloChoice, 'mission' | 'role'>

/** The role that is chosen, or else the mission's most common one; undefined where all nodes are alike. */
export function roleIn({ mission, role }: Chosen): string | undefined {
  const roles = Object.keys(mission.lesson.roles ?? {})
  return roles.find(one => one === role) ?? roles[0]
}

/** Which role is practised, and what it does. */
export function RoleChoice({ choice, onChange }: { choice: Chosen; onChange: (role: string) => void }) {
  const { roles = {} } = choice.mission.lesson
  const role = roleIn(choice)
  if (role === undefined) return null
  return (
    <div class="solo-short">
      <span>{texts.role}</span>
      <Segmented
        label={texts.role}
        value={role}
        onChange={onChange}
        options={Object.entries(roles).map(([value, { name }]) => ({ value, label: name }))}
      />
      <small>{roles[role]?.youAre}</small>
    </div>
  )
}
