// Lets a Node without type stripping run the TypeScript sources: `node --import ./scripts/register-ts.js FILE`.

if (!process.features.typescript) {
  const loader = import.meta.resolve('@oxc-node/core/register')
  await import(loader)
  // Worker threads and child processes need the loader too, and they read their options from the environment.
  const options = process.env.NODE_OPTIONS ?? ''
  if (!options.includes(loader)) process.env.NODE_OPTIONS = `${options} --import=${loader}`
}
