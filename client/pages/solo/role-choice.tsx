import { Segmented } from '../../components/controls.tsx'
import type { SoloChoice } from '../../solo/solo-game.ts'
import { texts } from '../../texts/solo.ts'

type Chosen = Pick<SoloChoice, 'mission' | 'role'>

/** Returns the selected role, or else the mission's first (most common) one. Undefined if the mission has no roles. */
export function roleIn({ mission, role }: Chosen): string | undefined {
  const roles = Object.keys(mission.lesson.roles ?? {})
  return roles.find(one => one === role) ?? roles[0]
}

/** Selects the role to practise and describes it. */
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
      <small>{roles[role]?.description}</small>
    </div>
  )
}
