import type { ComponentChildren } from 'preact'
import { useComputed } from '@preact/signals'
import type { ReadonlySignal } from '@preact/signals'
import { useLoaded } from '../../components/hooks/use-loaded.ts'
import type { ProjectedCluster } from '../../model/cluster/projected-cluster.ts'
import type { ProjectorView } from '#shared/wire/messages.ts'

interface ClusterOrClassProps {
  cluster: ReadonlySignal<ProjectedCluster | null>
  view: ProjectorView
  /** The class's own screen. */
  children: ComponentChildren
}

/** Shows the cluster that an instructor view projects, unless a vote or Blank covers it. */
export function ClusterOrClass({ cluster, view, children }: ClusterOrClassProps) {
  const isProjected = useComputed(() => cluster.value !== null).value
  // Imported on demand, because it needs the definitions of all faults.
  const module = useLoaded(() => (isProjected ? import('./cluster.tsx') : undefined), [isProjected])
  if (module === null || view.question !== null || view.isBlank === true) return <>{children}</>
  return <module.ClusterScreen cluster={cluster} />
}
