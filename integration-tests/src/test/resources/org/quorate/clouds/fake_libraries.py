#!/usr/bin/python3
"""Runs Debian's fence agent of the same name, with fakes in place of its cloud's libraries.

The fakes have the calls that fence-agents 4.12.1 makes. They open no socket, and work the lab's power
switch. A machine whose name or id ends in 1 is n1.
"""
import json
import runpy
import socket
import subprocess
import sys
import urllib.request
from pathlib import Path
from types import SimpleNamespace as Object
from unittest.mock import MagicMock


def power(action: str, machine: str) -> bool:
    request = f"action={action}\nnodename=n{machine[-1]}\nplug={machine}\n"
    return subprocess.run("/usr/sbin/fence_lab", input=request, text=True, check=False).returncode == 0


def state(machine: str, on: str, off: str) -> str:
    return on if power("status", machine) else off


def module(name: str) -> MagicMock:
    fake = sys.modules.setdefault(name, MagicMock())
    parent, _, child = name.rpartition(".")
    if parent:
        setattr(module(parent), child, fake)
    return fake


def azure() -> None:
    def get(_group: str, machine: str, _expand: str) -> Object:
        code = state(machine, "PowerState/running", "PowerState/stopped")
        return Object(instance_view=Object(statuses=[Object(code=code)]))

    module("azure.identity").ClientSecretCredential.side_effect = ValueError("no identity is used")
    module("azure.mgmt.compute").ComputeManagementClient().virtual_machines = Object(
        list=lambda _: [], get=get, begin_start=lambda _, machine: power("on", machine),
        begin_power_off=lambda _, machine, **__: power("off", machine))


def aws() -> None:
    def select(**query: list) -> object:
        if "Filters" in query:
            return [Object(state={"Name": state(query["Filters"][0]["Values"][0], "running", "stopped")})]
        machine = query["InstanceIds"][0]
        return Object(stop=lambda **_: power("off", machine), start=lambda: power("on", machine))

    module("botocore.exceptions")
    module("requests").get().content = socket.gethostname().encode()
    module("boto3").resource().instances = Object(all=list, filter=select)


def alibaba() -> None:
    def perform(request: MagicMock) -> str:
        found = []
        if request.action != "status":
            power(request.action, request.set_InstanceId.call_args.args[0])
        elif request.set_InstanceIds.called:
            machines = json.loads(request.set_InstanceIds.call_args.args[0])
            found = [{"Status": state(machine, "Running", "Stopped")} for machine in machines]
        return json.dumps({"Instances": {"Instance": found}})

    for name, action in (("DescribeInstancesRequest", "status"), ("StartInstanceRequest", "on"),
                         ("StopInstanceRequest", "off"), ("RebootInstanceRequest", "reboot")):
        getattr(module("aliyunsdkecs.request.v20140526." + name), name)().action = action
    module("aliyunsdkcore.auth.credentials")
    module("aliyunsdkcore.profile")
    module("aliyunsdkcore.client").AcsClient().do_action_with_exception = perform


def google() -> None:
    def reply(**fields: object) -> Object:
        return Object(uri="", headers={}, execute=lambda: fields)

    def operation(action: str, machine: str) -> Object:
        power(action, machine)
        return reply(name=action)

    for name in ("httplib2", "socks", "google.oauth2.credentials"):
        module(name)
    compute = module("googleapiclient.discovery").build()
    compute.zoneOperations.return_value = Object(
        list=lambda **_: reply(), get=lambda **_: reply(status="DONE"))
    compute.instances.return_value = Object(
        list=lambda **_: reply(items=[]),
        get=lambda instance, **_: reply(status=state(instance, "RUNNING", "TERMINATED")),
        stop=lambda instance, **_: operation("off", instance),
        start=lambda instance, **_: operation("on", instance))


AGENT = Path(sys.argv[0]).name
module("requests")
urllib.request.build_opener = MagicMock(side_effect=OSError("there is no metadata service"))
{"fence_azure_arm": azure, "fence_aws": aws, "fence_aliyun": alibaba, "fence_gce": google}[AGENT]()
runpy.run_path("/run/real-sbin/" + AGENT, run_name="__main__")
