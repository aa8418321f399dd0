// Chooses between one network and distillation, by how many real minutes the teachers could leave out.
import type { TrainingDocument } from './data/corpus.ts';

export interface Recipe {
  /** The checkpoint that becomes the model. */
  readonly network: 'single' | 'student';
  readonly description: string;
}

/** With less, trees and confidences would be fitted to a few templates, and the installed ones are the safer choice. */
const needed = { documents: 100, organisations: 20 } as const;

export function recipeFor(all: readonly TrainingDocument[]): Recipe {
  const real = all.filter(({ gold, fold }) => gold && fold !== null);
  const organisations = new Set(real.map(({ organisation }) => organisation)).size;
  const counts = `Real minutes to cross-validate on: ${real.length}. Their organisations: ${organisations}.`;
  if (real.length >= needed.documents && organisations >= needed.organisations)
    return {
      network: 'student',
      description: `${counts}\nTraining teachers and a student, and fitting new trees and confidences.`,
    };
  const reason = `Fitting new ones needs ${needed.documents} real minutes of ${needed.organisations} organisations.`;
  return {
    network: 'single',
    description: `${counts}\nTraining one network, and keeping the installed trees and confidences. ${reason}`,
  };
}
