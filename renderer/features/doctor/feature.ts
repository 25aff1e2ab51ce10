import Stethoscope from '@lucide/svelte/icons/stethoscope';
import type { FeatureFactory } from '../../app/feature.ts';
import DoctorArea from './DoctorArea.svelte';
import { DoctorStore, setDoctor } from './doctor-store.svelte.ts';
import { DiagnosisStore, setDiagnosis } from './state/diagnosis-store.svelte.ts';

/** Registers the Doctor area. */
export const createDoctorFeature: FeatureFactory = ({ session, source }) => {
  const diagnosis = setDiagnosis(new DiagnosisStore({ session, source }));
  setDoctor(new DoctorStore(session));
  return {
    area: { id: 'doctor', icon: Stethoscope, screen: { component: DoctorArea } },
    onSourceChanged: () => diagnosis.clear(),
    onMoved: () => diagnosis.clear(),
  };
};
