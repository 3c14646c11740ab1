import type { SimVersions } from '#shared/recording/format.ts'
import { texts } from '#text/common'

/** Explains why the server cannot show a round. */
export const describeLoadState = (state: keyof typeof texts.loadState, simVersions?: SimVersions): string =>
  simVersions === undefined ? texts.loadState[state] : texts.otherSimVersion(simVersions)
