// Who may enter the class: the choice of a policy, and the offer of one that ends the steps for a graded class.

import { useState } from 'preact/hooks'
import { ADMISSION_POLICIES } from '#shared/classroom/class-record.ts'
import type { AdmissionPolicy } from '#shared/classroom/class-record.ts'
import { hasPersonalLink } from '#shared/classroom/tokens.ts'
import { texts as all } from '#text/students'
import { canUsePersonalLinks } from '../../../api/origins.ts'
import { setAdmission } from '../../../api/work.ts'
import type { ClassWorkProps } from '../../../api/work.ts'
import { Checkbox, Notice, SegmentedField } from '../../../components/index.ts'
import { ConfirmDialog } from '../../../components/roster/confirm-dialog.tsx'

const texts = all.admission

/** Returns a function that sets the policy, and its error or the dialog that asks before anybody is signed out. */
function useAdmission({ access, work, refresh }: ClassWorkProps) {
  const [errorText, setErrorText] = useState<string | null>(null)
  const [isConfirming, setConfirming] = useState(false)
  const withoutLinkCount = work.students.filter(student => !hasPersonalLink(student)).length
  const choose = async (admission: AdmissionPolicy): Promise<void> => {
    if (admission === work.admission) return
    if (admission === 'links' && withoutLinkCount > 0) return setConfirming(true)
    const response = await setAdmission(access, admission)
    setErrorText(response.ok ? null : response.reason)
    await refresh()
  }
  const feedback = (
    <>
      {errorText !== null && <Notice kind="error">{errorText}</Notice>}
      {isConfirming && (
        <ConfirmDialog
          title={texts.confirm.title}
          confirmLabel={texts.confirm.yes}
          request={() => setAdmission(access, 'links')}
          refresh={refresh}
          onClose={() => setConfirming(false)}
        >
          <p>{texts.confirm.effect({ count: withoutLinkCount })}</p>
        </ConfirmDialog>
      )}
    </>
  )
  return { choose, feedback }
}

/** Sets who may enter the class. It offers `links` only where personal links can work. */
export function AdmissionControl(props: ClassWorkProps) {
  const { admission } = props.work
  const { choose, feedback } = useAdmission(props)
  const policies = ADMISSION_POLICIES.filter(
    policy => policy !== 'links' || admission === 'links' || canUsePersonalLinks(props.work),
  )
  return (
    <>
      <SegmentedField
        class="people-choice"
        label={texts.label}
        description={texts.effects[admission]}
        value={admission}
        onChange={policy => void choose(policy)}
        options={policies.map(value => ({ value, label: texts.policies[value] }))}
      />
      {feedback}
    </>
  )
}

/** Offers to admit personal links only. */
export function LinksOnlyOffer(props: ClassWorkProps) {
  const { choose, feedback } = useAdmission(props)
  return (
    <>
      <p>{texts.offer}</p>
      <Checkbox
        class="list-check"
        label={texts.linksOnly}
        checked={props.work.admission === 'links'}
        onChange={isChecked => void choose(isChecked ? 'links' : 'open')}
      />
      {feedback}
    </>
  )
}
