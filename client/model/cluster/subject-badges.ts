import type { Mission } from '#shared/sim/model/mission.ts'
import type { MissionTypes } from '#shared/sim/model/types.ts'
import type { NodeBadge } from '#shared/sim/model/view/screen.ts'

/** Returns the nodes' badges, turned to the subject of an incident if there is one. Both arrays are indexed by seat. */
export const badgesOfSubject = (
  { view }: Mission,
  badges: readonly NodeBadge[],
  disks: readonly MissionTypes['disk'][],
  subject: string | null,
): readonly NodeBadge[] =>
  subject === null || view.badgeOfSubject === undefined
    ? badges
    : badges.map((badge, seat) => ({ ...badge, ...view.badgeOfSubject?.(disks[seat] ?? {}, subject) }))
