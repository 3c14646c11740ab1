import { Segmented } from '../../components/controls.tsx'
import type { SoloChoice } from '../../solo/solo-game.ts'
import { texts } from '../../texts/solo.ts'

type RoleSelection = Pick<SoloChoice, 'mission' | 'role'>

/** Returns the selected role, or else the mission's first (most common) one. Undefined if the mission has no roles. */
export function selectedRole({ mission, role }: RoleSelection): string | undefined {
  const roles = Object.keys(mission.lesson.roles ?? {})
  return roles.find(candidate => candidate === role) ?? roles[0]
}

/** Selects the role to practise and describes it. */
export function RolePicker({ choice, onChange }: { choice: RoleSelection; onChange: (role: string) => void }) {
  const { roles = {} } = choice.mission.lesson
  const role = selectedRole(choice)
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
