import { useRef } from 'preact/hooks'
import type { Mission } from '#shared/sim/model/mission.ts'
import { formatFaultDuration } from '../../../model/faults/form.ts'
import { groupByFaultGroup } from '../../../model/faults/groups.ts'
import { disallowedReason } from '../../../model/faults/preview.ts'
import { texts as all } from '#text/instructor-view'
import { selectedCluster } from '../state/session.ts'
import type { InstructorSession } from '../state/session.ts'
import { useKeyboardFocus } from '../round/keyboard-focus.ts'
import { FaultButton } from './fault-button.tsx'
import { commonDurationMs, faults, setCommonDuration, targetsAllClusters } from './fault-commands.ts'

const texts = all.faults

/** Undefined stands for each fault's own default, and null for "until healed". */
const COMMON_DURATIONS_MS = [undefined, 15_000, 30_000, 60_000, 120_000, null] as const

interface MoreFaultsProps {
  session: InstructorSession
  mission: Mission
  onChoose: (type: string) => void
  onDraw: (byKeyboard: boolean) => void
}

/** Lists every registered fault by what it affects. Choosing one opens its settings. */
export function MoreFaults({ session, mission, onChoose, onDraw }: MoreFaultsProps) {
  const panel = useRef<HTMLElement>(null)
  useKeyboardFocus(panel, 'select')
  return (
    <section class="stage-cover more-faults" aria-label={texts.more} ref={panel}>
      <div class="more-faults-head">
        <h2>{texts.more}</h2>
        <TargetSelect session={session} />
        <label class="inline-select">
          {texts.for}
          <select
            aria-label={texts.duration}
            value={COMMON_DURATIONS_MS.findIndex(ms => ms === commonDurationMs.value)}
            onChange={event => setCommonDuration(COMMON_DURATIONS_MS[event.currentTarget.selectedIndex])}
          >
            {COMMON_DURATIONS_MS.map((ms, index) => (
              <option key={index} value={index}>
                {ms === undefined ? texts.defaultDuration : formatFaultDuration(ms)}
              </option>
            ))}
          </select>
        </label>
        <button type="button" class="link" onClick={event => onDraw(event.detail === 0)}>
          {all.cut.button}
        </button>
      </div>
      <div class="fault-groups">
        {groupByFaultGroup(Object.entries(faults), ([, fault]) => fault).map(({ group, title, entries }) => (
          <div key={group} role="group" aria-label={title}>
            <h3 class="frame-label">{title}</h3>
            <div>
              {entries.map(([type, fault]) => (
                <FaultButton
                  key={type}
                  type={type}
                  title={fault.title}
                  refusal={disallowedReason(fault, mission)}
                  onPress={() => onChoose(type)}
                />
              ))}
            </div>
          </div>
        ))}
      </div>
    </section>
  )
}

/** Chooses whether faults and changes to the fault plan apply to all clusters or to the selected one. */
export function TargetSelect({ session }: { session: InstructorSession }) {
  return (
    <label class="inline-select">
      {texts.in}
      <select
        aria-label={texts.where}
        value={targetsAllClusters.value ? 'all' : 'selected'}
        onChange={event => (targetsAllClusters.value = event.currentTarget.value === 'all')}
      >
        <option value="all">{texts.all}</option>
        <option value="selected">{selectedCluster(session)?.name}</option>
      </select>
    </label>
  )
}
