- name: a halted rollout raises one alert
  series:
    triad_class_rollout_halted{kind="EtcdClass.data.triad.dev", name="standard"}: 0x9 1x400
    triad_resource_condition{kind="EtcdClass.data.triad.dev", name="standard", type="RolledOut", status="False", reason="RolloutHalted", problem="true"}: _x10 1x400
    triad_resource_condition{kind="EtcdClass.data.triad.dev", name="standard", type="Stalled", status="True", reason="RolloutHalted"}: _x10 1x400
    triad_resource_condition{kind="EtcdClass.data.triad.dev", name="standard", type="Ready", status="False", reason="RolloutHalted"}: _x10 1x400
  firing: {24m: [], 25m: [ClassRolloutHalted], 400m: [ClassRolloutHalted]}

- name: a rollout that waits for a paused cluster, and one that waits for a window
  series:
    triad_resource_condition{kind="EtcdClass.data.triad.dev", name="a", type="RolledOut", status="Unknown", reason="WaitingForClusters"}: 1x1440
    triad_resource_condition{kind="EtcdClass.data.triad.dev", name="b", type="RolledOut", status="Unknown", reason="WaitingForWindow"}: 1x1440
  firing: {1439m: [], 24h: [ClassRolloutWaiting]}
