import { useState } from 'preact/hooks'
import { ADMISSION_POLICIES } from '#shared/classroom/class-record.ts'
import type { AdmissionPolicy } from '#shared/classroom/class-record.ts'
import { hasPersonalLink } from '#shared/classroom/tokens.ts'
import { texts as all } from '#text/students'
import { Notice, SegmentedField } from '../../../components/index.ts'
import { ConfirmDialog } from '../../../components/roster/confirm-dialog.tsx'
import { setAdmission } from '../../../link/api/work.ts'
import type { ClassWorkProps } from '../../../link/api/work.ts'

const texts = all.admission

/** Sets who may enter the class. It asks first if that signs anybody out. */
export function AdmissionControl({ access, work, refresh }: ClassWorkProps) {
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
  return (
    <>
      <SegmentedField
        class="people-choice"
        label={texts.label}
        description={texts.effects[work.admission]}
        value={work.admission}
        onChange={admission => void choose(admission)}
        options={ADMISSION_POLICIES.map(value => ({ value, label: texts.policies[value] }))}
      />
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
}
